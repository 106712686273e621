namespace Actors.ApiKit;

/// <summary>The base class of printing fixtures. It calls the printing routes over real HTTP.</summary>
public abstract class PrintFixture
{
    public const string Surname = "Иванов";
    public const string UnionNumber = "1015000";

    public Uri BaseAddress => AnonymousClient.BaseAddress!;

    /// <summary>A client without a token.</summary>
    public HttpClient AnonymousClient { get; private set; } = null!;

    /// <summary>A client with the admin token.</summary>
    public HttpClient AdminClient { get; private set; } = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>
    /// Adds a member named <see cref="Surname"/> whose quotas are unused, and returns the member's number.
    /// </summary>
    public async Task<string> NewMemberAsync()
    {
        var number = $"{Random.Shared.NextInt64()}";
        using var added = await AdminClient.PostAsJsonAsync(
            "/api/print/members",
            new { surname = Surname, unionNumber = number },
            Cancellation
        );
        added.EnsureSuccessStatusCode();
        return number;
    }

    /// <summary>Registers a file and returns its PIN.</summary>
    public async Task<string> RegisterFileAsync(
        object? options = null,
        string filename = "file.pdf",
        string surname = Surname,
        string number = UnionNumber
    )
    {
        using var response = await AnonymousClient.PostAsJsonAsync(
            "/print/file".ToUri(),
            new
            {
                surname,
                number,
                filename,
                options = options ?? new { },
            },
            Cancellation
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return (string)(await response.ReadJsonAsync())["pin"]!;
    }

    /// <summary>Uploads the content of a registered file.</summary>
    public async Task<HttpResponseMessage> UploadAsync(string pin, byte[] content, string type = "application/pdf")
    {
        using var part = new ByteArrayContent(content) { Headers = { ContentType = MediaTypeHeaderValue.Parse(type) } };
        using var body = new MultipartFormDataContent { { part, "file", "file.pdf" } };
        return await AnonymousClient.PostAsync($"/print/file/{pin}".ToUri(), body, Cancellation);
    }

    /// <summary>Registers and uploads a PDF, and returns its PIN.</summary>
    public async Task<string> NewFileAsync(object? options = null, int pages = 2, string number = UnionNumber)
    {
        var pin = await RegisterFileAsync(options, number: number);
        using var uploaded = await UploadAsync(pin, PdfBuilder.WithPageCount(pages));
        Assert.Equal(HttpStatusCode.OK, uploaded.StatusCode);
        return pin;
    }

    /// <summary>Returns a file's details and the content that terminals download.</summary>
    public async Task<(JsonNode File, byte[] Content)> DownloadFileAsync(string pin)
    {
        var file = (await AnonymousClient.GetFromJsonAsync<JsonNode>($"/api/print/files/{pin}", Cancellation))!;
        Assert.EndsWith(".pdf", (string?)file["storedName"], StringComparison.Ordinal);
        return (file, await AnonymousClient.GetByteArrayAsync($"/print/static/{file["storedName"]}", Cancellation));
    }

    /// <summary>Creates a terminal and returns its ID and token.</summary>
    public async Task<(string Id, string Token)> NewTerminalAsync()
    {
        using var created = await AdminClient.PostAsJsonAsync(
            "/api/print/terminals".ToUri(),
            new { name = "Corridor" },
            Cancellation
        );
        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        var terminal = await created.ReadJsonAsync();
        return ((string)terminal["id"]!, (string)terminal["token"]!);
    }

    /// <summary>Returns a terminal as staff see it.</summary>
    public async Task<JsonNode> GetTerminalAsync(string id) =>
        (await AdminClient.GetFromJsonAsync<JsonNode>($"/api/print/terminals/{id}", Cancellation))!;

    /// <summary>Requests printing of the files at the terminal that displays the given QR token.</summary>
    public Task<HttpResponseMessage> PrintAsync(string qrToken, params string[] pins) =>
        AnonymousClient.PostAsJsonAsync("/print/qr".ToUri(), new { qr_token = qrToken, files = pins }, Cancellation);

    /// <summary>Uploads a document through the route that accepts photos and office files as well as PDFs.</summary>
    public async Task<HttpResponseMessage> PutDocumentAsync(
        string pin,
        byte[] document,
        CancellationToken cancellationToken
    )
    {
        using var content = new ByteArrayContent(document);
        return await AnonymousClient.PutAsync($"/api/print/files/{pin}/document", content, cancellationToken);
    }

    /// <summary>Does what a print-api terminal does with a typed PIN: looks it up, and downloads its file.</summary>
    /// <returns>The response to the lookup.</returns>
    public async Task<HttpResponseMessage> EnterPinAtTerminalAsync(string terminalToken, string pin)
    {
        var lookup = await GetAsTerminalAsync(terminalToken, $"/print/file/{pin}");
        if (lookup.IsSuccessStatusCode)
        {
            var name = JsonNode.Parse(await lookup.Content.ReadAsStringAsync(Cancellation))!["filename"];
            using var download = await GetAsTerminalAsync(terminalToken, $"/print/static/{name}");
            download.EnsureSuccessStatusCode();
        }

        return lookup;
    }

    public async Task<HttpResponseMessage> GetAsTerminalAsync(string terminalToken, string path)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", terminalToken);
        return await AnonymousClient.SendAsync(request, Cancellation);
    }

    /// <summary>Creates the clients, and adds one union member and one student.</summary>
    protected async Task InitializeClientsAndMembersAsync(Uri address, string adminToken)
    {
        AnonymousClient = new HttpClient(new ContractHandler()) { BaseAddress = address };
        AdminClient = new HttpClient(new ContractHandler()) { BaseAddress = address };
        AdminClient.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", adminToken);
        var member = new
        {
            username = Surname,
            union_number = (string?)UnionNumber,
            student_number = "s-1",
        };
        var student = new
        {
            username = "Student",
            union_number = (string?)null,
            student_number = "s-2",
        };
        using var put = await AdminClient.PostAsJsonAsync(
            "/print/is_union_member",
            new { users = new[] { member, student } },
            Cancellation
        );
        put.EnsureSuccessStatusCode();
    }

    protected void DisposeClients()
    {
        AnonymousClient?.Dispose();
        AdminClient?.Dispose();
    }
}
