package province_test

type reformsRecord struct{}

func reformsTheme() theme { return theme{} }
