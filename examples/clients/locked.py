# SPDX-License-Identifier: Apache-2.0
"""pyrqlite against a node with users and HTTPS at localhost:4001."""
import pyrqlite.dbapi2


def count(password):
    with pyrqlite.dbapi2.connect(scheme="https", host="localhost", port=4001, user="app", password=password).cursor() as cursor:
        return cursor.execute("SELECT count(*) FROM locked").fetchone()[0]


assert count("s3cret") == 0
try:
    count("wrong")
    raise AssertionError("a wrong password")
except pyrqlite.dbapi2.Error as error:
    assert "401" in str(error)
print("ok: pyrqlite with a password")
