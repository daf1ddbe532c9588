package bankfeed

import (
	"encoding/json/jsontext"
	"net/url"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/directory/input"
)

// sepay is version 2 of SePay's API, by developer.sepay.vn.
func sepay() provider {
	return provider{
		name: "SePay", url: "https://userapi.sepay.vn/v2/transactions", scheme: "Bearer", least: 15 * time.Second,
		query: func(from directory.Date, page int) url.Values {
			return url.Values{
				"transaction_date_from": {string(from) + " 00:00:00"}, "transaction_date_sort": {"desc"},
				"transfer_type": {"in"}, "per_page": {"100"}, "page": {strconv.Itoa(page)},
			}
		},
		parse: parseSePay,
	}
}

func parseSePay(b []byte) (p page, _ error) {
	var answer struct {
		Data []struct {
			ID        scalar `json:"id"`
			Date      scalar `json:"transaction_date"`
			Account   scalar `json:"account_number"`
			Virtual   scalar `json:"va"`
			Direction scalar `json:"transfer_type"`
			Amount    scalar `json:"amount_in"`
			Text      scalar `json:"transaction_content"`
			Reference scalar `json:"reference_number"`
		} `json:"data"`
		Meta struct {
			Pagination struct {
				More *bool `json:"has_more"`
			} `json:"pagination"`
		} `json:"meta"`
	}
	if input.JSON(b, &answer, jsontext.AllowInvalidUTF8(true)) != nil || answer.Data == nil ||
		answer.Meta.Pagination.More == nil {
		return page{}, errFormat
	}
	p.more = *answer.Meta.Pagination.More && len(answer.Data) > 0
	for _, t := range answer.Data {
		if t.Direction != "out" {
			p.add(line{t.ID, t.Account, t.Virtual, t.Amount, t.Date, t.Text, t.Reference})
		}
	}
	return p, nil
}
