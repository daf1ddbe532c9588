package officetest

import "motcua/node/payment/receipt"

// Issuer collects the fees in tests.
func Issuer() receipt.Issuer {
	return receipt.Issuer{
		Party:   receipt.Party{Name: "Ủy ban nhân dân xã Vĩnh Lương", TaxCode: "0000000000", Address: "Khánh Hòa"},
		Letters: "AA", First: 1, Last: receipt.MaxNumber,
	}
}

// SetUpReceipts lets the node number electronic receipts, from 1 on.
func (n *Node) SetUpReceipts() {
	t := n.Province.T
	Must(t, n.Till.SetIssuerAs(t.Context(), "test", Issuer(), new(uint32)))
}
