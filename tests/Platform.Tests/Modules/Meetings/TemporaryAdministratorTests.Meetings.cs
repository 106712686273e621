namespace Actors.Platform.Tests.Auth;

public sealed partial class TemporaryAdministratorTests
{
    [Fact]
    public async Task ChangeBbbServer_ToAnotherUrl_NeverKeepsAStoredSecret()
    {
        var path = $"/api/meetings/servers/{_name}";
        using var added = await SendAsync(
            _permanent,
            "POST",
            "/api/meetings/servers",
            $$"""{"name":"{{_name}}","url":"http://127.0.0.1:1/a/","secret":"a"}"""
        );
        using var drained = await SendAsync(_temporary, "PATCH", path, """{"weight":0}""");
        Assert.Equal(HttpStatusCode.OK, drained.StatusCode);

        using var kept = await SendAsync(_permanent, "PATCH", path, """{"url":"http://127.0.0.1:1/b/"}""");
        using var moved = await SendAsync(
            _permanent,
            "PATCH",
            path,
            """{"url":"http://127.0.0.1:1/c/","secret":"c","keepPreviousSecret":true}"""
        );

        await kept.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Equal(HttpStatusCode.OK, moved.StatusCode);
        var servers = await api.Services.GetRequiredService<BbbServerStore>().ListAsync(Cancellation);
        Assert.Null(servers.Single(server => server.Name == _name).Settings.PreviousSecret);
    }
}
