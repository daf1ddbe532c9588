package demo

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"

	"motcua/cmd/internal/adminsocket"
	"motcua/node/payment"
	"motcua/node/payment/receipt/taxoffice"
	"motcua/node/server"
	"motcua/node/testkit/mock/taxmock"
)

// TaxFolder is where the demo's tax office keeps the summaries that it has accepted.
func (d *Demo) TaxFolder() string { return d.folder("tax-office") }

func (d *Demo) saveSummary(key string, summary []byte) {
	if err := os.WriteFile(filepath.Join(d.TaxFolder(), key[:8]+".xml"), summary, 0o600); err != nil {
		slog.Error("the demo's tax office has not saved a summary", "err", err)
	}
}

// openTaxOffice opens a tax office that loses every other answer, and sets up receipts at the running offices.
func (d *Demo) openTaxOffice(ctx context.Context) error {
	if err := os.MkdirAll(d.TaxFolder(), 0o700); err != nil {
		return fmt.Errorf("tax office of the demo: %w", err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return fmt.Errorf("tax office of the demo: %w", err)
	}
	d.letterbox = append(d.letterbox, l)
	go http.Serve(l, &taxmock.Office{ // it ends with its listener
		Faults: []taxmock.Fault{taxmock.LostAnswer, taxmock.None},
		Take:   d.saveSummary,
	})
	for i, o := range d.Plan.Offices {
		if err := d.setUpReceipts(ctx, o, i+1, "http://"+l.Addr().String()); err != nil {
			return fmt.Errorf("receipts of %s: %w", o.Slug, err)
		}
	}
	return nil
}

// setUpReceipts gives an office a tax code that nobody has: none begins with 00.
func (d *Demo) setUpReceipts(ctx context.Context, o OfficePlan, n int, gateway string) error {
	tool, err := adminsocket.NewClient(d.folder(string(o.Code)))
	if err != nil {
		return err
	}
	var s payment.Standing
	taxCode := fmt.Sprintf("%010d", n)
	g := &taxoffice.Gateway{URL: gateway, Sender: "K" + taxCode}
	err = tool.Post(ctx, "/receipts", server.ReceiptChange{Gateway: g}, &s)
	if err != nil || s.SetUp {
		return err
	}
	issuer := server.IssuerChange{TaxCode: taxCode, Address: "Tỉnh Khánh Hòa", Used: new(uint32)}
	return tool.Post(ctx, "/receipts", server.ReceiptChange{Issuer: issuer}, &s)
}
