// Package receipt defines electronic receipts for fees (biên lai điện tử) and the day's summary for the tax office.
// It follows decree 254/2026/NĐ-CP (articles 23 to 29) and circular 91/2026/TT-BTC. It is pure.
//
// It defines their fields, and writes them as XML and as sheets. Package payment numbers, stores, signs and sends
// them. Where a provider issues them instead, provider.go has what the node knows of each.
//
// The fields are those of forms 01/PLPĐT and 01/TH-BLĐT. The names of the XML elements are not confirmed against the
// tax office's schema (decision 1233/QĐ-CT). All the names are in xml.go.
//
// # What is unconfirmed
//
// No file has been sent to a real tax office. The general rules follow public notes on version 2.1.1 of the schema
// (vminh16/paymatch and hoangluongtran0309/vietnam-integrations on GitHub). Summary and envelope follow two programs
// for invoices (huyvq8899/pmbk_bill_dn_be, tongviethung/hddt-etax-tvan). The tax office must confirm:
//
//   - the names, order and lengths of all elements, the summary's root, and the kinds of messages;
//   - the status codes (0 new, 3 replacing, 4 explained), and that a refund is reported as explained;
//   - that a payer's identity number goes in CCCDan, and that the software maker's tax code (MSTTCGP) may be absent;
//   - the signature: XAdES with SigningCertificate, RSA with SHA-256, exclusive canonical form, and the time in GMT+7
//     without an offset;
//   - that it accepts receipts signed after their day, and skipped numbers.
//
// A receipt lists phí and lệ phí together, and cannot name a mandated collector (article 25).
//
// To check a receipt's signature with another program (use DLBTHop for a summary):
//
//	xmlsec1 --verify --trusted-pem root.pem --id-attr:Id DLBLai --id-attr:Id SignedProperties bien-lai.xml
package receipt
