// SPDX-License-Identifier: Apache-2.0
module com.example.journal {
    requires org.rqlite.embedded;
}
