using Actors.Api.Printing;

namespace Actors.Api.Tests.Printing;

/// <summary>Creates personal printers and sends IPP requests to them.</summary>
internal sealed class IppClient(PrintClient api)
{
    /// <summary>The surname of the members that this client adds.</summary>
    public const string Surname = "Ann";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static byte[] BuildRequest(TestPrinter printer, IppPrinter.Operation operation, IppValues[] attributes)
    {
        List<IppValues> all =
        [
            new(IppTag.Charset, "attributes-charset", "utf-8"),
            new(IppTag.Language, "attributes-natural-language", "en"),
            new(IppTag.Uri, "printer-uri", printer.Address),
            .. attributes,
        ];
        return [.. new IppMessage(0x0200, (ushort)operation, 1, [(IppTag.Operation, all)]).Write()];
    }

    /// <summary>Creates a personal printer. If no member is given, also creates a member to own it.</summary>
    public async Task<TestPrinter> NewPrinterAsync(string language = "en", (long Id, string Number)? member = null)
    {
        if (member is null)
        {
            var number = $"{Random.Shared.NextInt64()}";
            using var added = await api.AdminClient.PostAsJsonAsync(
                "/api/print/members",
                new { surname = Surname, unionNumber = number },
                Cancel
            );
            member = ((long)(await added.ReadJsonAsync())["id"]!, number);
        }

        using var created = await api.AnonymousClient.PostAsJsonAsync(
            "/api/print/printers",
            new
            {
                surname = "ann",
                number = member.Value.Number,
                language,
            },
            Cancel
        );
        var page = $"/api/print/printers/{(await created.ReadJsonAsync())["secret"]}";
        return new(
            page,
            (string)(await api.AnonymousClient.GetFromJsonAsync<JsonNode>(page, Cancel))!["address"]!,
            member.Value
        );
    }

    public async Task<JsonArray> ListJobsAsync(TestPrinter printer) =>
        (await api.AnonymousClient.GetFromJsonAsync<JsonNode>(printer.Page, Cancel))!["jobs"]!.AsArray();

    public async Task<IppMessage> PrintAsync(TestPrinter printer, byte[] document, params IppValues[] attributes)
    {
        var response = await SendAsync(printer, IppPrinter.Operation.PrintJob, document, attributes);
        Assert.Equal(0, response.Code);
        return response;
    }

    public async Task<IppMessage> SendAsync(
        TestPrinter printer,
        IppPrinter.Operation operation,
        byte[] document,
        params IppValues[] attributes
    )
    {
        using var request = new ByteArrayContent([.. BuildRequest(printer, operation, attributes), .. document]);
        using var response = await api.AnonymousClient.PostAsync(
            new Uri(printer.Address).AbsolutePath.ToUri(),
            request,
            Cancel
        );
        return await IppMessage.ReadAsync(
            await response.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(Cancel),
            Cancel
        );
    }
}
