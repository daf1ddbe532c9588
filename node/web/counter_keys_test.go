package web

import "fmt"

func numberOf(person int) string { return fmt.Sprintf("05617%07d", 5_000_000+person) }
