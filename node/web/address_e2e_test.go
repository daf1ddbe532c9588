//go:build e2e

package web

import (
	"testing"

	"motcua/directory"
)

// centresNode is a table of nodes in which only the provincial centre has one.
type centresNode directory.Node

func (n centresNode) Node(c directory.OfficeCode) (directory.Node, bool) {
	if c != "H32.01" {
		return directory.Node{}, false
	}
	return directory.Node(n), true
}

func TestWithoutAPublishedAddressSlipsNameTheCentresPortal(t *testing.T) {
	t.Parallel()
	const portal = "https://trung-tam.example.vn"
	p := newProvince(t)
	p.staff("xa", commune)
	p.admin("hoa", commune)
	n := p.nodes[commune]
	admin := n.officer(t, "hoa")

	n.Press.Nodes = centresNode{Portal: portal, Revoked: 1}
	admin.get("/vi/desk/go-live").sees("chưa có địa chỉ mở được từ nhà").omits(portal)
	n.Press.Nodes = centresNode{Portal: portal}
	admin.get("/vi/desk/go-live").sees(portal)

	hai := n.registered(t, "hai.nguyen")
	alias := file(t, hai, "")
	n.officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	hai.get("/vi/dossiers/" + alias).link("/sheets/receipt").printed(portal)
}
