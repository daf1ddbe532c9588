package checkout

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the payments through the national platform.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:      "checkout",
		Jobs:      s.Jobs,
		Questions: s.Topics(),
		Messages:  s.Readers(),
		Tables:    tables(),
	}
}

func tables() []lifecycle.Table {
	paidFor := func(a Attempt) []string { return []string{a.Code, a.Chain.String()} }
	return []lifecycle.Table{
		{
			Place:   lifecycle.Book(attempts),
			Indexes: []lifecycle.Index{lifecycle.IndexOf(attempts, indexAttempt, lifecycle.Book(due))},
			Title:   directory.Text{VI: "Giao dịch thanh toán trực tuyến", EN: "Online payment attempts"},
			Owner:   lifecycle.Dossier(lifecycle.ByValue(paidFor)),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.Expiring(directory.Text{VI: "45 ngày sau khi kết thúc", EN: "45 days after their end"}),
			Merger: lifecycle.Stays(directory.Text{
				VI: "Để máy chạy đến khi các giao dịch kết thúc.",
				EN: "Keep the node running until they have ended.",
			}).WithUnsettled(underWay),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Đối soát với nền tảng thanh toán.",
				EN: "Reconcile them with the payment platform.",
			}),
		},
		lifecycle.Cache(lifecycle.Book(offers)),
	}
}

func underWay(t *store.Tx) ([]directory.Text, error) {
	n, err := lifecycle.Book(due).Count(t)
	if n == 0 {
		return nil, err
	}
	return []directory.Text{{VI: "Còn giao dịch thanh toán trực tuyến.", EN: "Online payments are under way."}}, err
}
