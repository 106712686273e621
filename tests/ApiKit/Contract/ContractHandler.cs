namespace Actors.ApiKit;

/// <summary>Fails the calling test if a response contradicts the OpenAPI documents.</summary>
public sealed class ContractHandler(HttpMessageHandler? inner = null)
    : DelegatingHandler(inner ?? new SocketsHttpHandler())
{
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var contract = await ApiContract.GetPublishedAsync();
        var response = await base.SendAsync(request, cancellationToken);
        if (await contract.FindViolationAsync(request, response, cancellationToken) is { } violation)
        {
            response.Dispose();
            Assert.Fail(violation);
        }

        return response;
    }
}
