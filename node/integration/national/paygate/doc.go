// Package paygate is the payment gateway client: it speaks to the payment platform of the National Portal.
//
// The platform has its own addresses, a partner code and a secret key. Every message is JSON, sent by POST, with a
// checksum. The province sends INIT, QUERY and GET_BILL ([Client]). The platform posts a payment's result
// ([Client.ReadResult]), and asks what a dossier owes ([Client.Owes]).
//
// The package stores nothing and repeats nothing. Its errors quote codes, and none of the platform's sentences: those
// may name the payer.
//
// The format is that of two provincial systems, OpenCPS and Thanh Hóa's. It has not met the real platform.
//
// # Sources
//
// No specification is public. The sources are VietOpenCPS/opencps-v2 (2021) and HuanVu201/DichVuCong_KhoaLuan_PASETO
// (Thanh Hóa, 2025) on GitHub.
//
//   - Both show INIT with ThongTinBienLai, the checksum, and the posted result, whose answer is 00 or 99.
//   - Thanh Hóa shows constants such as version 1.0.6, QUERY with the states 1, 3 and 4, GET_BILL, the bearer token,
//     the suffix .01 and MaPhiLePhi.
//   - OpenCPS shows the request for what a dossier owes, and LoaiPhiLePhi: 1 for phí, 2 for lệ phí.
//   - One has bare answers, and the other has JSON text in "message". The client reads both.
//   - Neither shows which code MaNHThuHuong takes, error codes other than 99, or when a payment page expires.
//
// INIT has no return address, so the payer must come back to the portal without a redirect.
package paygate
