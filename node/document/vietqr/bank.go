package vietqr

import "slices"

// Bank is a bank that takes part.
type Bank struct{ BIN, Name string }

// Banks are the banks that a VietQR code can name, by name. Wallets and finance companies are left out: they keep no
// accounts of offices.
//
// The numbers 9704xx are those of the State Bank of Viet Nam (letter 1589/NHNN-TT of 5 March 2024). The others,
// and the short names, are from public copies of the directory of VietQR.io and from the list of
// github.com/xuannghia/vietnam-qr-pay. Transfers reach CIMB under 422589, not under the number of its cards.
func Banks() []Bank {
	return []Bank{
		{"970425", "ABBANK"},
		{"970416", "ACB"},
		{"970405", "Agribank"},
		{"970409", "Bac A Bank"},
		{"963688", "Bank of China"},
		{"970438", "BAOVIET Bank"},
		{"555666", "BIDC"},
		{"970418", "BIDV"},
		{"963668", "BNP Paribas Hà Nội"},
		{"963666", "BNP Paribas TP.HCM"},
		{"970454", "BVBank"},
		{"546034", "CAKE by VPBank"},
		{"168999", "Cathay United Bank"},
		{"422589", "CIMB"},
		{"533948", "Citibank"},
		{"970446", "Co-opBank"},
		{"796500", "DBS"},
		{"963686", "E.SUN Bank"},
		{"970431", "Eximbank"},
		{"970408", "GPBank"},
		{"970437", "HDBank"},
		{"970442", "Hong Leong Bank"},
		{"458761", "HSBC"},
		{"970455", "IBK Hà Nội"},
		{"970456", "IBK TP.HCM"},
		{"963669", "ICBC"},
		{"970434", "Indovina Bank"},
		{"668888", "KBank"},
		{"970467", "KEB Hana Hà Nội"},
		{"970466", "KEB Hana TP.HCM"},
		{"970452", "KienlongBank"},
		{"970462", "Kookmin Hà Nội"},
		{"970463", "Kookmin TP.HCM"},
		{"963369", "Liobank"},
		{"970449", "LPBank"},
		{"970422", "MB"},
		{"970414", "MBV (OceanBank)"},
		{"970426", "MSB"},
		{"970428", "Nam A Bank"},
		{"970419", "NCB"},
		{"801011", "Nonghyup"},
		{"970448", "OCB"},
		{"970430", "PGBank"},
		{"970439", "Public Bank"},
		{"970412", "PVcomBank"},
		{"971133", "PVcomBank Pay"},
		{"970403", "Sacombank"},
		{"970400", "Saigonbank"},
		{"970429", "SCB"},
		{"970440", "SeABank"},
		{"970443", "SHB"},
		{"970424", "Shinhan Bank"},
		{"970465", "SinoPac"},
		{"970410", "Standard Chartered"},
		{"970407", "Techcombank"},
		{"963388", "Timo"},
		{"963326", "TNEX"},
		{"970423", "TPBank"},
		{"546035", "Ubank by VPBank"},
		{"970458", "UOB"},
		{"999888", "VBSP"},
		{"970444", "VCBNeo (CBBank)"},
		{"970441", "VIB"},
		{"970427", "VietABank"},
		{"970433", "Vietbank"},
		{"970436", "Vietcombank"},
		{"970415", "VietinBank"},
		{"970406", "Vikki Bank (DongA Bank)"},
		{"970432", "VPBank"},
		{"970421", "VRB"},
		{"970457", "Woori Bank"},
	}
}

// BankName is the name of a bank, "" for one that is not known here.
func BankName(bin string) string {
	all := Banks()
	i := slices.IndexFunc(all, func(b Bank) bool { return b.BIN == bin })
	if i < 0 {
		return ""
	}
	return all[i].Name
}
