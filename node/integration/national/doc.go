// Package national is the client of the National Public Service Portal, and reads what the Portal pushes. The store
// and the queue are in [motcua/node/integration/national/bridge].
//
// A province reaches the Portal on one of two roads. The adapter takes every call at two addresses, with a session and
// the name of a service. A local front of the adapter has an address for each operation, takes bare arrays, and cannot
// look a dossier up.
//
// Every value on the wire is text. A number or a truth value is read as its text, and the case of a name is ignored.
//
// A call ends in one of three ways. It succeeds, or the portal refuses it with a [Refusal], or it fails with another
// error. After another error the call may have taken effect, or may still do so.
//
// # What is sent
//
// Besides applicant, dates and fees, the Portal gets one of its ten states, and each step of the root chain. A
// rejection is state 8. While a dossier travels to the office in charge, its due date counts from the day at the
// counter. An officer's name is cut to 50 characters, a summary to 1,000, and the names of results and documents to
// 2,000 and 4,000. A code that is not known is sent empty:
//
//   - MaDoiTuong is the TechID of an applicant who filed after a national sign-in. Only then is
//     TaiKhoanDuocXacThucVoiVNeID 1.
//   - DinhDanhCHS has the identity number, and is empty for an enterprise or a passport. Thanh Hóa sends a false
//     number instead, so the Portal may refuse those dossiers.
//   - MaGiayToKetQua is MAKETQUA of the Portal's result with the file's name. A procedure with one decision falls
//     back to its result's name, the Portal's only result, or the only one on its card. A rejection has none.
//   - MaThanhPhanHoSo is MAGIAYTO of the Portal's document with the requirement's name.
//   - LoaiPhiLePhi is 1 if the fee's name begins with "phí", and 2 with "lệ phí". MaPhiLePhi is MAPHILEPHI of the
//     Portal's rate with that amount, or else the same number.
//   - DuocThanhToanTrucTuyen is 1 only for a payment on the platform.
//   - NoiNopHoSo is 2, HinhThucThu is 1, and DSKetNoiCSDL is empty.
//
// The words "đã tồn tại" (already exists) count under any error_code, and turn an insert into an update. Code 0 is a
// refusal unless its message says that the call has succeeded.
//
// If the adapter's address ends in Adapter/RestService/forward, dstcode defaults to
// VN:GOV:000.00.00.G22:vpcpdvcprovider. A front has these default paths, and none for steps:
//
//	insert     /DongBoHoSoMC?MaDinhDanhDV={unit}&isUpdating=False
//	update     /DongBoHoSoMC?MaDinhDanhDV={unit}&isUpdating=True
//	status     /DongBoTrangThaiHoSoKM
//	file       /getfile
//	catalogue  /LayDanhSachTTHC
//	procedure  /LayThuTuc?maTTHC={code}
//
// # Pushes
//
// Pushes arrive below /national/, /XrdAdapter/RestService/forward/ or /VXPAdapter/RestService/forward/. One has at
// most 48 MB, or 4 MB if only its body identifies the sender. A wrong sender or key gets status 403. Otherwise the
// answer is {error_code, message}: 0 when stored, 1 for a repeat, and -1 for an error. Land tax for an unknown
// dossier gets -1, but is kept until an office reports that dossier. A known filing with other content becomes a
// supplement.
//
// Each change of a pushed filing is answered with DongBoTrangThaiHoSo. The known systems number its states
// differently:
//
//	dossier                   adapter  front
//	accepted, up to returned  2        2, 4, 6, 9 or 10
//	supplement requested      5        5
//	refused                   5        11
//	withdrawn, stopped        5        7, 8
//
// # The mailbox
//
// LayBanTin, LayTepTin and KhoiTaoThanhToan are this project's invention, and only the mock has them. A letter's
// ToKhai has the form's answers by id (members.2.name), or nested as in the API. An unknown id or an invalid answer
// keeps the letter from its office. In a supplement, an array replaces all rows, and the id of a cell changes that
// cell.
//
// # Sources
//
// No official description was found. The formats come from provincial systems of 2021 to 2025: OpenCPS
// (VietOpenCPS/opencps-v2 on GitHub, pull request 2622), Thanh Hóa (HuanVu201/DichVuCong_KhoaLuan_PASETO) and Hà
// Giang.
//
//   - OpenCPS and Thanh Hóa show DongBoHoSoMC, DongBoTrangThaiHoSo and the three pushes. Hà Giang differs: it sends
//     the identity number as MaDoiTuong.
//   - OpenCPS shows the sign-in, TraCuuHoSo, TraCuuTechID, and the paths and answers of pushes.
//   - Thanh Hóa and Hà Giang show a front. The default paths mix both.
//   - Thanh Hóa shows the lengths, "đã tồn tại" under code 0, SecurityKey in the body, and NoiNopHoSo and
//     HinhThucThu, whose meanings are unknown.
//   - Other public code shows plain HTTP, and dstcode and providerurl in the query.
//   - Assumed are /mapi/g, /mapi/call, the messages for an expired session and an unknown dossier, and the fields
//     that TraCuuHoSo returns. Without TienDo, the bridge compares the fields that came, and counts steps itself.
//
// The Portal's document store, ratings, linked births and deaths, and the population database are not called. Each
// was seen in one system only, or in a form that later rules have replaced.
package national
