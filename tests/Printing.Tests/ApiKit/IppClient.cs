using Actors.Api.Printing;

namespace Actors.ApiKit;

/// <summary>Creates personal printers and sends IPP requests to them.</summary>
internal sealed class IppClient(PrintFixture api)
{
    /// <summary>The surname of the members that this client adds.</summary>
    public const string Surname = "Ann";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static byte[] BuildRequest(
        TestPrinter printer,
        IppPrinter.Operation operation,
        IppAttributeValues[] attributes
    )
    {
        List<IppAttributeValues> all =
        [
            new(IppTag.Charset, "attributes-charset", "utf-8"),
            new(IppTag.Language, "attributes-natural-language", "en"),
            new(IppTag.Uri, "printer-uri", printer.IppUrl),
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
                Cancellation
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
            Cancellation
        );
        var page = created.Headers.Location!.OriginalString;
        return new(
            page,
            (string)(await api.AnonymousClient.GetFromJsonAsync<JsonNode>(page, Cancellation))!["address"]!,
            member.Value
        );
    }

    public async Task<JsonArray> ListJobsAsync(TestPrinter printer) =>
        (await api.AnonymousClient.GetFromJsonAsync<JsonNode>(printer.PagePath, Cancellation))!["jobs"]!.AsArray();

    public async Task<IppMessage> PrintAsync(
        TestPrinter printer,
        byte[] document,
        params IppAttributeValues[] attributes
    )
    {
        var response = await SendAsync(printer, IppPrinter.Operation.PrintJob, document, attributes);
        Assert.Equal(0, response.Code);
        return response;
    }

    public async Task<IppMessage> SendAsync(
        TestPrinter printer,
        IppPrinter.Operation operation,
        byte[] document,
        params IppAttributeValues[] attributes
    )
    {
        using var request = new ByteArrayContent([.. BuildRequest(printer, operation, attributes), .. document]);
        using var response = await api.AnonymousClient.PostAsync(
            new Uri(printer.IppUrl).AbsolutePath.ToUri(),
            request,
            Cancellation
        );
        return await IppMessage.ReadAsync(
            await response.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(Cancellation),
            Cancellation
        );
    }
}
