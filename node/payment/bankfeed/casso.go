package bankfeed

import (
	"cmp"
	"encoding/json/jsontext"
	"net/url"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/directory/input"
)

// casso is version 2 of Casso's API, as its public clients use it. They speak of a limit for each minute, and give
// no number.
func casso() provider {
	return provider{
		name: "Casso", url: "https://oauth.casso.vn/v2/transactions", scheme: "Apikey", least: time.Minute,
		query: func(from directory.Date, page int) url.Values {
			return url.Values{
				"fromDate": {string(from)}, "sort": {"DESC"}, "pageSize": {"500"}, "page": {strconv.Itoa(page)},
			}
		},
		parse: parseCasso,
	}
}

func parseCasso(b []byte) (p page, err error) {
	var answer struct {
		Error *int `json:"error"`
		Data  struct {
			Page    *int `json:"page"`
			Pages   *int `json:"totalPages"`
			Records []struct {
				ID        scalar `json:"id"`
				When      scalar `json:"when"`
				Account   scalar `json:"bankSubAccId"`
				Virtual   scalar `json:"virtualAccount"`
				Amount    scalar `json:"amount"` // negative for money that left
				Text      scalar `json:"description"`
				Reference scalar `json:"tid"`
			} `json:"records"`
		} `json:"data"`
	}
	err = input.JSON(b, &answer, jsontext.AllowInvalidUTF8(true))
	switch data := answer.Data; {
	case answer.Error != nil && *answer.Error != 0: // it may come under status 200
		return page{}, cmp.Or(statusError(*answer.Error), errFormat)
	case err != nil || answer.Error == nil || data.Records == nil || data.Page == nil || data.Pages == nil:
		return page{}, errFormat
	}
	p.more = *answer.Data.Page < *answer.Data.Pages && len(answer.Data.Records) > 0
	for _, t := range answer.Data.Records {
		p.add(line{t.ID, t.Account, t.Virtual, t.Amount, t.When, t.Text, t.Reference})
	}
	return p, nil
}
