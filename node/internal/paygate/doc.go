// Package paygate is the payment gateway client: it speaks to the payment platform of the National Portal.
//
// The platform has its own addresses, a partner code and a secret key. Every message is JSON, sent by POST, with a
// checksum. The province sends INIT, QUERY and GET_BILL ([Client]). The platform posts a payment's result
// ([Client.ReadResult]), and asks what a dossier owes ([Client.Owes]).
//
// The package stores nothing and repeats nothing. Its errors quote codes, and none of the platform's sentences: those
// may name the payer.
//
// The format is that of two provincial systems, OpenCPS and Thanh Hóa's. It has not met the real platform. See
// deploy/manual/province/payment-platform.md.
package paygate
