package officetest

import "motcua/node/ereceipt"

// Issuer collects the fees in tests.
func Issuer() ereceipt.Issuer {
	return ereceipt.Issuer{
		Party:   ereceipt.Party{Name: "Ủy ban nhân dân xã Vĩnh Lương", TaxCode: "0000000000", Address: "Khánh Hòa"},
		Letters: "AA", First: 1, Last: ereceipt.MaxNumber,
	}
}

// SetUpReceipts lets the node number electronic receipts, from 1 on.
func (n *Node) SetUpReceipts() {
	t := n.Province.T
	Must(t, n.Till.SetIssuerAs(t.Context(), "test", Issuer(), new(uint32)))
}
