// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// How a text that somebody wrote is encoded: in UTF-8, or as editors and shells of Windows do it, which is UTF-8
/// or UTF-16 behind a byte order mark.
///
/// UTF-16 is known without a mark, too, if the text begins with a character of ASCII, as JSON and SQL do: no text in
/// UTF-8 has a NUL there.
public enum TextEncoding {
    /// Without a mark.
    UTF_8(StandardCharsets.UTF_8, 0),
    /// Behind the mark `EF BB BF`.
    UTF_8_MARKED(StandardCharsets.UTF_8, 3),
    /// Low bytes first, without a mark.
    UTF_16_LITTLE(StandardCharsets.UTF_16LE, 0),
    /// Low bytes first, behind the mark `FF FE`.
    UTF_16_LITTLE_MARKED(StandardCharsets.UTF_16LE, 2),
    /// High bytes first, without a mark.
    UTF_16_BIG(StandardCharsets.UTF_16BE, 0),
    /// High bytes first, behind the mark `FE FF`.
    UTF_16_BIG_MARKED(StandardCharsets.UTF_16BE, 2);

    private final Charset charset;
    private final int markSize;

    TextEncoding(Charset charset, int markSize) {
        this.charset = charset;
        this.markSize = markSize;
    }

    /// Tells the encoding by how a text begins.
    ///
    /// @param begin three bytes or more, or the whole text if it has fewer
    /// @return [#UTF_8] unless something else shows
    public static TextEncoding of(byte[] begin) {
        if (begin.length < 2) return UTF_8;
        var first = begin[0] & 0xff;
        var second = begin[1] & 0xff;
        if (first == 0xff && second == 0xfe) return UTF_16_LITTLE_MARKED;
        if (first == 0xfe && second == 0xff) return UTF_16_BIG_MARKED;
        if (first != 0 && second == 0) return UTF_16_LITTLE;
        if (first == 0 && second != 0) return UTF_16_BIG;
        var marked = begin.length > 2 && first == 0xef && second == 0xbb && (begin[2] & 0xff) == 0xbf;
        return marked ? UTF_8_MARKED : UTF_8;
    }

    /// A text in UTF-8 without a mark, whatever it is in.
    ///
    /// @param text in any of these encodings
    /// @return the array given if it is that already, else another one; what is malformed in UTF-16 is replaced
    ///     by U+FFFD
    public static byte[] toUtf8(byte[] text) {
        return switch (of(text)) {
            case UTF_8 -> text;
            case UTF_8_MARKED -> Arrays.copyOfRange(text, UTF_8_MARKED.markSize, text.length);
            case UTF_16_LITTLE, UTF_16_LITTLE_MARKED, UTF_16_BIG, UTF_16_BIG_MARKED ->
                of(text).lenient(text).getBytes(StandardCharsets.UTF_8);
        };
    }

    private String lenient(byte[] text) {
        return new String(text, markSize, text.length - markSize, charset);
    }

    /// A text whose every character counts, such as settings.
    ///
    /// @param text in any of these encodings
    /// @return without its mark
    /// @throws CharacterCodingException if it is malformed, such as one in Latin-1
    public static String decode(byte[] text) throws CharacterCodingException {
        var encoding = of(text);
        var characters = ByteBuffer.wrap(text, encoding.markSize, text.length - encoding.markSize);
        return encoding.charset.newDecoder().decode(characters).toString();
    }
}
