// SPDX-License-Identifier: Apache-2.0

// gorqlite against a node with users and HTTPS at localhost:4001: the password is in the URL.
package main

import (
	"fmt"
	"log"
	"strings"

	"github.com/rqlite/gorqlite"
)

func write(password string) error {
	connection, err := gorqlite.Open("https://app:" + password + "@localhost:4001/?disableClusterDiscovery=true")
	if err != nil {
		return err
	}
	defer connection.Close()
	_, err = connection.WriteOne("CREATE TABLE locked (a)")
	return err
}

func main() {
	if err := write("wrong"); err == nil || !strings.Contains(err.Error(), "401") {
		log.Fatal("a wrong password: ", err)
	}
	if err := write("s3cret"); err != nil {
		log.Fatal(err)
	}
	fmt.Println("ok: gorqlite with a password")
}
