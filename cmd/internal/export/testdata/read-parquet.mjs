// Prints each column of some Parquet files as hyparquet reads it: {"table.column": [values]}.
import { basename } from 'node:path';

const { asyncBufferFromFile, parquetReadObjects } = await import(process.argv[2]);
const columns = {};
for (const path of process.argv.slice(3)) {
  for (const row of await parquetReadObjects({ file: await asyncBufferFromFile(path) })) {
    for (const [name, v] of Object.entries(row)) {
      const text = v instanceof Date ? v.toISOString() : typeof v === 'number' ? v.toFixed(2) : String(v ?? 'NULL');
      (columns[`${basename(path, '.parquet')}.${name}`] ??= []).push(text);
    }
  }
}
console.log(JSON.stringify(columns));
