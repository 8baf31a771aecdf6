// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// Storage of type `s3` for backups. Exports nothing.
@NullMarked
@SuppressWarnings("module") // the digit is no version
module org.rqlite.storage.s3 {
    requires org.rqlite.api;
    requires org.rqlite.thirdparty.aws;
    requires static org.jspecify;

    provides org.rqlite.api.storage.StorageProvider with
            org.rqlite.storage.s3.S3StorageProvider;
    // for the SDK
    provides software.amazon.awssdk.http.SdkHttpService with
            org.rqlite.storage.s3.S3Connections;
}
