package province_test

type moneyRecord struct{}

func moneyTheme() theme { return theme{} }
