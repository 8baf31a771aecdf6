// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.structure;

import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// Measures the methods of a source text with javac's parser.
final class MethodLength {
    private MethodLength() {}

    /// The lines of the longest body of a method or constructor, with those of both braces.
    static long longest(String text) {
        var source = SimpleJavaFileObject.forSource(URI.create("string:///Source.java"), text);
        var task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, _ -> {}, List.of("-proc:none"), null, List.of(source));
        var longest = new AtomicLong();
        try {
            var unit = task.parse().iterator().next();
            var positions = Trees.instance(task).getSourcePositions();
            new TreeScanner<Void, Void>() {
                @Override
                public Void visitMethod(MethodTree method, Void unused) {
                    if (method.getBody() != null) {
                        var first = unit.getLineMap().getLineNumber(positions.getStartPosition(unit, method.getBody()));
                        var last = unit.getLineMap().getLineNumber(positions.getEndPosition(unit, method.getBody()));
                        longest.accumulateAndGet(last - first + 1, Math::max);
                    }
                    return super.visitMethod(method, null);
                }
            }.scan(unit, null);
            return longest.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
