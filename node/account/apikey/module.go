package apikey

import (
	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

const keyPrefix = "program-key/"

// UploadPrefix begins the names of the settings that describe the files which a key has uploaded.
const UploadPrefix = "program-file/"

// Module declares the keys and their uploads. A dossier takes its uploads with it also where no API is served.
func Module() module.Module {
	return module.Module{Name: "apikey", Tables: []lifecycle.Table{
		{
			Place:   store.SettingPlace(keyPrefix),
			Parts:   []store.Place{store.SettingPlace(indexName)},
			Title:   directory.Text{VI: "Khóa API", EN: "API keys"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Rejoin:  rejoin,
			Merger: lifecycle.Stays(directory.Text{
				VI: "Đề nghị cơ quan tiếp quản cấp khóa khác.",
				EN: "Ask the successor for other keys.",
			}),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Cấp lại các khóa bị thiếu.",
				EN: "Issue the missing keys again.",
			}),
		},
		{
			Place:   store.SettingPlace(UploadPrefix),
			Title:   directory.Text{VI: "Tệp tải lên qua API", EN: "Files uploaded through the API"},
			Owner:   lifecycle.Dossier(lifecycle.ByValue(uploadedFile)),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Lost(directory.Text{VI: "Tải lên lại.", EN: "Upload them again."}),
		},
	}}
}

func uploadedFile(setting []byte) []string {
	var f dossier.Attachment
	if cbor.Unmarshal(setting, &f) != nil {
		return nil
	}
	return []string{f.Blob.String()}
}
