using System.Text.RegularExpressions;
using Actors.Api.Printing;

namespace Actors.ApiKit;

internal sealed partial class MarkerScenario
{
    [GeneratedRegex("[0-9]{8}", RegexOptions.NonBacktracking)]
    private static partial Regex ConfirmationCodePattern { get; }

    private static byte[] CreatePdf(string marker) =>
        [.. PdfBuilder.WithPageCount(1), .. Encoding.ASCII.GetBytes($"\n%{marker}\n")];

    private async Task PlantMemberAsync(MarkedPerson person)
    {
        var surname = person.Mark("surname");
        var number = person.Mark("union");
        var member = new
        {
            surname,
            unionNumber = number,
            studentNumber = person.Mark("formerstudent"),
        };
        var id = (long)(await PostAsync("/api/print/members", member))["id"]!;
        person.MemberId = id;
        using var list = new StringContent(
            $"surname,union_number,student_number\n{surname},{number},{person.Mark("student")}"
        );
        await PostAsync("/api/print/members/import", list);
        await PutAsync($"/api/print/members/by-id/{id}/limit", new { monthlySheets = 10 });
        await PostAsync($"/api/print/members/by-id/{id}/grants", new { sheets = 5 });

        var pin = await UploadAsync(person, surname, number);
        await SendToTerminalAsync(pin, prints: true);
        var print = (await GetAsync($"/api/print/files/{pin}"))["prints"]![0]!["id"];
        await SendAsync(
            _visitor,
            HttpMethod.Put,
            $"/api/print/files/{pin}/missing-prints/{print}",
            new { surname, number }
        );

        var created = await PostAsVisitorAsync(
            "/api/print/printers",
            new
            {
                surname,
                number,
                language = "en",
            }
        );
        var page = $"/api/print/printers/{created["secret"]}";
        var printer = new TestPrinter(page, (string)(await GetAsync(page))["address"]!, (id, number));
        await SendToTerminalAsync(await PrintOverIppAsync(person, printer), prints: false);
        await ConfirmAddressAsync(printer, person.MarkEmail("printeremail"));
    }

    /// <returns>The file's PIN.</returns>
    private async Task<string> UploadAsync(MarkedPerson person, string surname, string number)
    {
        var filename = $"{person.Mark("filename")}.pdf";
        var pin = (string)
            (
                await PostAsVisitorAsync(
                    "/print/file",
                    new
                    {
                        surname,
                        number,
                        filename,
                    }
                )
            )["pin"]!;
        using var document = new ByteArrayContent(CreatePdf(person.Mark("upload", isExported: false)));
        document.Headers.ContentType = new MediaTypeHeaderValue("application/pdf");
        using var form = new MultipartFormDataContent { { document, "file", filename } };
        await PostAsVisitorAsync($"/print/file/{pin}", form);
        return pin;
    }

    /// <returns>The file's PIN.</returns>
    private async Task<string> PrintOverIppAsync(MarkedPerson person, TestPrinter printer)
    {
        IppAttributeValues[] attributes =
        [
            new(IppTag.Name, "job-name", person.Mark("jobname")),
            new(IppTag.Name, "requesting-user-name", person.Mark("jobuser")),
        ];
        byte[] request =
        [
            .. IppClient.BuildRequest(printer, IppPrinter.Operation.PrintJob, attributes),
            .. CreatePdf(person.Mark("jobcontent", isExported: false)),
        ];
        using var content = new ByteArrayContent(request);
        await PostAsVisitorAsync(new Uri(printer.IppUrl).AbsolutePath, content);
        var job = Assert.Single((await GetAsync(printer.PagePath))["jobs"]!.AsArray());
        return (string)job!["pin"]!;
    }

    /// <param name="prints">Whether the terminal prints the file. If not, the job stays in its queue.</param>
    private async Task SendToTerminalAsync(string pin, bool prints)
    {
        var token = (string)(await PostAsync("/api/print/terminals", new { name = "Hall" }))["token"]!;
        await using var terminal = await WindowsTerminal.ConnectAsync(_admin.BaseAddress!, token, Cancellation);
        var screen = await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation);
        await PostAsVisitorAsync("/print/qr", new { qr_token = (string?)screen["qr_token"], files = new[] { pin } });
        var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
        if (prints)
        {
            await terminal.DownloadFilesAsync(job, Cancellation);
        }
    }

    private async Task ConfirmAddressAsync(TestPrinter printer, string address)
    {
        await PostAsVisitorAsync($"{printer.PagePath}/mail/codes", new { address });
        var code = ConfirmationCodePattern.Match(await WaitForMailTextAsync(address)).Value;
        await SendAsync(_visitor, HttpMethod.Put, $"{printer.PagePath}/mail", new { code });
    }
}
