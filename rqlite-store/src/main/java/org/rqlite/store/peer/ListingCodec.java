// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.time.Duration;
import java.util.ArrayList;
import org.rqlite.api.Origin;
import org.rqlite.api.RunningRequests.Entry;
import org.rqlite.api.RunningRequests.Listing;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;

/// The bytes of a list of running requests.
final class ListingCodec {
    private static final int ENTRY_SIZE_MIN = 8;

    private ListingCodec() {}

    static void put(ByteWriter out, Listing listing) {
        out.putText(listing.node());
        out.putVar(listing.total());
        out.putVar(listing.oldest().size());
        for (var entry : listing.oldest()) {
            out.putText(entry.id());
            out.put(ForwardCodec.tag(entry.kind()));
            out.putText(entry.sql());
            out.putVar(entry.statements());
            out.putText(entry.origin().user());
            out.putText(entry.origin().client());
            out.putSigned(entry.age().toNanos());
            out.putText(entry.forwardedTo());
            out.putText(entry.transaction());
        }
    }

    static Listing get(ByteReader in) {
        var node = in.getText();
        var total = count(in);
        var count = in.getCount(ENTRY_SIZE_MIN);
        var oldest = new ArrayList<Entry>(count);
        for (var i = 0; i < count; i++) {
            oldest.add(new Entry(
                    in.getText(),
                    ForwardCodec.kind(in.get()),
                    in.getText(),
                    count(in),
                    new Origin(in.getText(), in.getText()),
                    Duration.ofNanos(in.getSigned()),
                    in.getText(),
                    in.getText()));
        }
        return new Listing(node, total, oldest);
    }

    private static int count(ByteReader in) {
        return Math.clamp(in.getVar(), 0, Integer.MAX_VALUE);
    }
}
