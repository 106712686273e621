namespace Actors.Printing.Tests.Api;

/// <summary>A guest's device, with a key of its own.</summary>
internal sealed class Guest : IDisposable
{
    public Guest(Uri server)
        : this(new HttpClient(new ContractHandler()) { BaseAddress = server }) { }

    public Guest(HttpClient client)
    {
        Client = client;
        Client.DefaultRequestHeaders.Add("X-Guest-Key", Guid.NewGuid().ToString("N"));
    }

    public HttpClient Client { get; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public Task<HttpResponseMessage> RegisterAsync() =>
        Client.PostAsJsonAsync("/print/file", new { filename = "form.pdf" }, Cancellation);

    /// <summary>Registers and uploads a PDF, and returns its PIN.</summary>
    public async Task<string> NewFileAsync(int pages)
    {
        using var registered = await RegisterAsync();
        var pin = (string)(await registered.ReadJsonAsync())["pin"]!;
        using var content = new ByteArrayContent(PdfBuilder.WithPageCount(pages));
        using var uploaded = await Client.PutAsync($"/api/print/files/{pin}/document", content, Cancellation);
        uploaded.EnsureSuccessStatusCode();
        return pin;
    }

    public async Task<HttpStatusCode> SendAsync(HttpMethod method, string path)
    {
        using var request = new HttpRequestMessage(method, path);
        request.Content = JsonContent.Create(new { options = new { pages = "1" } });
        using var response = await Client.SendAsync(request, Cancellation);
        return response.StatusCode;
    }

    public void Dispose() => Client.Dispose();
}
