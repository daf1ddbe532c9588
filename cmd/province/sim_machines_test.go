package province_test

type machinesRecord struct{}

func machinesTheme() theme { return theme{} }
