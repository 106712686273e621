using Actors.Http;
using Microsoft.AspNetCore.Http;

namespace Actors.Permits.Tests.Grains;

public sealed class SourceHttpClientTests
{
    [Fact]
    public async Task Send_BodyNeverEnds_TimesOut()
    {
        await using var kinto = await KintoDouble.StartAsync();
        kinto.InterceptRequest = async (_, http) =>
        {
            http.Response.ContentType = "application/json";
            await http.Response.WriteAsync("""{"data":[""", http.RequestAborted);
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, http.RequestAborted);
            return true;
        };
        var clock = new FakeTimeProvider();
        using var client = new SourceHttpClient(OutboundConnections.CreateDirect(), clock);
        var address = new Uri($"{kinto.Address}/dossiers/records");

        var failure = await Assert.ThrowsAsync<DossierSourceException>(() =>
            client.SendAsync(
                new SourceRequest(address, authorization: null, SourceErrors.Kinto) { IsInteractive = true },
                (response, timeout) =>
                {
                    var body = response.Content.ReadAsStringAsync(timeout);
                    clock.Advance(SourceHttpClient.RequestTimeout);
                    return body;
                },
                TestContext.Current.CancellationToken
            )
        );

        Assert.Equal(RunError.KintoTimeout, failure.Error);
    }

    [Theory]
    [InlineData(401, "application/json", "DS_API_PASSWORD")]
    [InlineData(404, "application/json", "could not find")]
    [InlineData(200, "text/html", "is not JSON")]
    [InlineData(302, "text/html", "302")]
    public async Task Send_KintoIsMisconfigured_ReportsTheCause(int status, string type, string reason)
    {
        await using var kinto = await KintoDouble.StartAsync();
        kinto.InterceptRequest = async (_, http) =>
        {
            http.Response.StatusCode = status;
            http.Response.ContentType = type;
            http.Response.Headers.Location = "http://127.0.0.1:1/";
            await http.Response.WriteAsync("<html></html>", http.RequestAborted);
            return true;
        };
        using var client = new SourceHttpClient(OutboundConnections.CreateDirect(), new FakeTimeProvider());
        var address = new Uri($"{kinto.Address}/dossiers/records");

        var failure = await Assert.ThrowsAsync<DossierSourceException>(() =>
            client.SendAsync(
                new SourceRequest(address, authorization: null, SourceErrors.Kinto) { IsInteractive = true },
                (response, timeout) => response.Content.ReadAsStringAsync(timeout),
                TestContext.Current.CancellationToken
            )
        );

        Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
    }
}
