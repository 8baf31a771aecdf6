#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Keeps a copy of one table with rowids, and prints it after each change: cache.py TABLE HOST:PORT..."""

import http.client
import itertools
import json
import sys
import time
import urllib.error
import urllib.parse
import urllib.request


def get(node, path, **parameters):
    return urllib.request.urlopen(f"http://{node}{path}?{urllib.parse.urlencode(parameters)}", timeout=30)


class Cache:
    def __init__(self, table):
        self.table = table
        self.rows = {}
        self.position = None  # of the rows; None while they must be read again

    def load(self, node):
        name = self.table.replace('"', '""')
        with get(node, "/db/query", q=f'SELECT rowid, * FROM "{name}"', position="") as body:
            answer = json.load(body)
        result = answer["results"][0]
        if "error" in result:
            raise ValueError(result["error"])
        self.rows = {row[0]: dict(zip(result["columns"][1:], row[1:])) for row in result.get("values", [])}
        self.position = answer["position"]
        self.show()

    def follow(self, node):
        fields, events = {}, []
        with get(node, "/db/changes", after=self.position, table=self.table) as feed:
            for line in feed:
                if line != b"\n":
                    name, _, value = line.decode().rstrip("\n").partition(": ")
                    fields[name] = value
                    continue
                events += json.loads(fields.get("data", "{}")).get("events", [])
                if fields.get("event") == "reset" or any("sql" in event or "error" in event for event in events):
                    self.position = None
                    return
                if "id" in fields:
                    self.apply(events)
                    self.position, events = fields["id"], []
                fields = {}

    def apply(self, events):
        for event in events:
            if "before" in event:
                self.rows.pop(event.get("old_row_id", 0), None)
            if "after" in event:
                self.rows[event.get("new_row_id", 0)] = event["after"]
        if events:
            self.show()

    def show(self):
        print(json.dumps(self.rows, sort_keys=True), flush=True)


def main(table, nodes):
    cache = Cache(table)
    for node in itertools.cycle(nodes):
        try:
            if cache.position is None:
                cache.load(node)
            cache.follow(node)
        except urllib.error.HTTPError as refusal:
            if refusal.code == 410:
                cache.position = None
            elif refusal.code != 503:
                sys.exit(f"{node}: {refusal} {refusal.read().decode()}")
        except (OSError, ValueError, http.client.HTTPException) as failure:
            print(f"{node}: {failure}", file=sys.stderr)
        time.sleep(0.2)


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(sys.argv[1], sys.argv[2:])
