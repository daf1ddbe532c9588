package web

const nextPassword = "một mật khẩu khác"
