// Prints what vietnam-qr-pay reads in each code, and the code that it builds from that: read.cjs LIBRARY CODE…
const [library, ...codes] = process.argv.slice(2);
const { QRPay } = require(library);

console.log(JSON.stringify(codes.map((code) => {
  const { isValid, consumer, amount, currency, additionalData: { purpose } } = new QRPay(code);
  const built = QRPay.initVietQR({ ...consumer, amount, purpose }).build();
  return { valid: isValid, bank: consumer.bankBin, number: consumer.bankNumber, amount, currency, purpose, built };
})));
