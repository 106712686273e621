using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests IPP jobs with several files, in one document as CUPS sends them, or in several.</summary>
[Collection(PrintCollection.Name)]
public sealed class IppSeveralFilesTests(PrintApi api)
{
    private const int ClientErrorNotPossible = 0x404;
    private const int ServerErrorBusy = 0x507;

    private readonly IppClient _ipp = new(api);

    [Fact]
    public async Task Document_WithTwoPdfs_GivesTwoFilesWithTheJobsOptions()
    {
        var printer = await _ipp.NewPrinterAsync();

        var response = await _ipp.PrintAsync(
            printer,
            [.. PdfBuilder.WithPageCount(1), .. PdfBuilder.WithPageCount(3)],
            new(IppTag.Name, "job-name", "a.pdf"),
            new(IppTag.Integer, "copies", 2)
        );

        Assert.Equal(PrinterJobState.Completed, GetState(response));
        Assert.Equal("a.pdf: 2, a.pdf (2): 6", await DescribeSheetsAsync(printer));
    }

    [Fact]
    public async Task Document_WithADamagedFile_KeepsTheOthers_AndAbortsTheJob()
    {
        var printer = await _ipp.NewPrinterAsync();

        var response = await _ipp.PrintAsync(
            printer,
            [.. "%PDF-1.7\nnothing\n%%EOF\n"u8, .. PdfBuilder.WithPageCount(1)],
            new IppAttributeValues(IppTag.Name, "job-name", "a.pdf")
        );

        Assert.Equal(PrinterJobState.Aborted, GetState(response));
        Assert.Equal("a.pdf: refused, a.pdf (2): 1", await DescribeSheetsAsync(printer));
    }

    [Fact]
    public async Task Document_WithTooManyFiles_SaysWhereItStopped()
    {
        var printer = await _ipp.NewPrinterAsync();
        var files = Enumerable.Repeat(PdfBuilder.WithPageCount(1), IppDocumentReceiver.MaxFilesPerJob + 2);

        var response = await _ipp.PrintAsync(printer, [.. files.SelectMany(file => file)]);

        var jobs = await _ipp.ListJobsAsync(printer);
        Assert.Equal(PrinterJobState.Aborted, GetState(response));
        Assert.Equal(IppDocumentReceiver.MaxFilesPerJob, jobs.Count(job => job!["pin"] is not null));
        Assert.Equal("job_files_too_many", (string?)jobs[0]!["problem"]);
    }

    [Theory]
    [InlineData("last document")]
    [InlineData("empty document")]
    [InlineData("Close-Job")]
    public async Task Job_WithTwoDocuments_GivesTwoFiles(string endedBy)
    {
        var printer = await _ipp.NewPrinterAsync();
        var created = await _ipp.SendAsync(printer, IppPrinter.Operation.CreateJob, []);
        var job = new IppAttributeValues(IppTag.Integer, "job-id", created.GetNumber("job-id")!.Value);

        var first = await SendAsync("a.pdf", PdfBuilder.WithPageCount(1), isLast: false);
        var last = await SendAsync("b.pdf", PdfBuilder.WithPageCount(2), isLast: endedBy is "last document");
        if (endedBy is "empty document")
        {
            last = await SendAsync("end", [], isLast: true);
        }
        else if (endedBy is "Close-Job")
        {
            last = await _ipp.SendAsync(printer, IppPrinter.Operation.CloseJob, [], job);
        }

        var late = await SendAsync("c.pdf", PdfBuilder.WithPageCount(1), isLast: true);

        Assert.Equal((PrinterJobState.Processing, PrinterJobState.Completed), (GetState(first), GetState(last)));
        Assert.Equal(ClientErrorNotPossible, late.Code);
        Assert.Equal("a.pdf: 1, b.pdf: 2", await DescribeSheetsAsync(printer));

        Task<IppMessage> SendAsync(string name, byte[] document, bool isLast) =>
            _ipp.SendAsync(
                printer,
                IppPrinter.Operation.SendDocument,
                document,
                job,
                new(IppTag.Name, "document-name", name),
                new(IppTag.Boolean, "last-document", isLast)
            );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task CloseJob_WhileADocumentIsConverted_IsBusyAndKeepsTheDocument(bool isLast)
    {
        var printer = await _ipp.NewPrinterAsync();
        var created = await _ipp.SendAsync(printer, IppPrinter.Operation.CreateJob, []);
        var job = new IppAttributeValues(IppTag.Integer, "job-id", created.GetNumber("job-id")!.Value);
        var last = new IppAttributeValues(IppTag.Boolean, "last-document", isLast);
        var sending = _ipp.SendAsync(printer, IppPrinter.Operation.SendDocument, [.. "GIF89a"u8], job, last);
        using var conversion = await api.Converter.AcceptConversionAsync();

        var early = await _ipp.SendAsync(printer, IppPrinter.Operation.CloseJob, [], job);
        var pdf = PdfBuilder.WithPageCount(1);
        byte[] converted = [.. Encoding.ASCII.GetBytes($"{pdf.Length}\n"), .. pdf];
        await conversion.GetStream().WriteAsync(converted, TestContext.Current.CancellationToken);
        await sending;
        var repeated = await _ipp.SendAsync(printer, IppPrinter.Operation.CloseJob, [], job);

        Assert.Equal(ServerErrorBusy, early.Code);
        Assert.Equal(PrinterJobState.Completed, GetState(repeated));
        Assert.NotNull(Assert.Single(await _ipp.ListJobsAsync(printer))!["pin"]);
    }

    private static PrinterJobState GetState(IppMessage response) =>
        (PrinterJobState)response.GetNumber("job-state")!.Value;

    private async Task<string> DescribeSheetsAsync(TestPrinter printer)
    {
        var lines = new List<string>();
        foreach (var job in (await _ipp.ListJobsAsync(printer)).Reverse())
        {
            var pin = (string?)job!["pin"];
            var sheets = pin is null ? "refused" : $"{(await api.DownloadFileAsync(pin)).File["sheets"]}";
            lines.Add($"{job["name"]}: {sheets}");
        }

        return string.Join(", ", lines);
    }
}
