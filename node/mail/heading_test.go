package mail_test

import (
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/dossier/headline"
	"motcua/node/mail"
)

const transfer = "chuyển khoản Vietcombank 0123456789, nội dung HS226932611180001ZCM"

func headed(news mail.News, kind headline.Kind, key string) mail.Notice {
	n := asked
	n.Event, n.News, n.Heading = digest.Of([]byte(key)), news, headline.Headline{Kind: kind, Key: "headline." + key}
	if kind == headline.Pay {
		n.Owed, n.Transfer, n.Holder = 6_000_000, transfer, "UBND"
	}
	return n
}

func TestAnSMSSaysWhatTheHeadingSays(t *testing.T) {
	all := map[string]mail.Notice{
		"da duoc chap thuan. Nhan theo":      headed(mail.Ready, headline.Granted, "granted"),
		"khong duoc chap thuan. Xem ly do;":  headed(mail.Ready, headline.NotGranted, "not_granted"),
		"da duoc tiep nhan, hen tra ket qua": headed(mail.Arrived, headline.InProgress, "until"),
		"6.000.000 dong. Nop tai quay hoac chuyen khoan Vietcombank 0123456789, noi dung HS226932611180001ZCM": headed(
			mail.FeeDue, headline.Pay, "pay"),
	}
	has := func(t *testing.T, got, want string) {
		if !strings.Contains(strings.ToLower(got), strings.ToLower(want)) {
			t.Errorf("%q lacks %q", got, want)
		}
	}

	for want, n := range all {
		has(t, n.Short(), want)
		c := newContract(t, "vnpt")
		c.mustSend(n)
		has(t, c.mock.Sent()[0].Text, want)
	}
}

func TestAnAccountIsNeverCutShortInAnSMS(t *testing.T) {
	n := headed(mail.FeeDue, headline.Pay, "pay")
	for pad := range 40 {
		n.Transfer = strings.Repeat("x", pad) + transfer
		if got := n.Short(); !strings.Contains(got, "0001ZCM") && !strings.Contains(got, "Nop tai quay, hoac theo") {
			t.Errorf("%q has neither the whole transfer nor other advice", got)
		}
	}
}

func TestNobodyWhoMustPayReadsThatThereIsNothingToDo(t *testing.T) {
	for news := range mail.News(255) {
		if news.String() == "" {
			continue
		}

		n := headed(news, headline.Pay, "pay")
		n.Lang = i18n.EN
		got := n.Text()
		if strings.Contains(got, "not do anything") || strings.Contains(got, "do nothing") {
			t.Errorf("%s: %s", news, got)
		}
		if !strings.Contains(got, "Pay a fee of 6,000,000") || !strings.Contains(got, transfer) {
			t.Errorf("%s does not say how to pay: %s", news, got)
		}
	}
}
