// Writes a list of alerts with the streaming writer of exceljs, which is its faster one. Argument: the number of rows.
import { createWriteStream } from 'node:fs';
import { devNull } from 'node:os';
import ExcelJS from 'exceljs';
import { printWarmCost } from './measure.mjs';

const rows = Number(process.argv[2]);

await printWarmCost(rows, async () => {
  const workbook = new ExcelJS.stream.xlsx.WorkbookWriter({ stream: createWriteStream(devNull) });
  const sheet = workbook.addWorksheet('Alerts');
  for (let number = 1_000_000; number < 1_000_000 + rows; number++) {
    const cells = [
      `1234-${number}`,
      '75 - Paris',
      'The dossier was accepted, but has no first day',
      'ada.lovelace@direccte.gouv.fr, grace.hopper@direccte.gouv.fr',
      `https://www.demarches-simplifiees.fr/procedures/1234/dossiers/${number}`,
    ];
    sheet.addRow(cells).commit();
  }
  await workbook.commit();
});
