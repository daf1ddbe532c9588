// Package ereceipt defines electronic receipts for fees (biên lai điện tử) and the day's summary for the tax office.
// It follows decree 254/2026/NĐ-CP (articles 23 to 29) and circular 91/2026/TT-BTC. It is pure.
//
// It defines their fields, and writes them as XML and as sheets. Package till numbers, stores, signs and sends them.
// Where a provider issues them instead, provider.go has what the node knows of each.
//
// The fields are those of forms 01/PLPĐT and 01/TH-BLĐT. The names of the XML elements are not confirmed against the
// tax office's schema (decision 1233/QĐ-CT): deploy/manual/office/fee-receipts.md lists what is open.
// All the names are in xml.go.
package ereceipt
