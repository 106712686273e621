namespace Actors.Notifications.Tests.Api;

[Collection(PushCollection.Name)]
public sealed class PreferenceEditTests(PushApi api)
{
    private static readonly Hours s_night = new("22:00", "07:00", "Europe/Paris");

    [Fact]
    public async Task Edit_OfQuietHoursOnAPageThatWasAlreadyOpen_KeepsAMute()
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        await SaveAsync(page, new([]), new(["library"]));

        var saved = await SaveAsync(page, new([]), new([], s_night));

        Assert.Equal(["library"], saved.MutedOrigins);
        Assert.Equal(s_night, saved.Quiet);
    }

    [Fact]
    public async Task Edit_OnTwoDevices_CombinesEachSenderAndEachTime()
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        var shown = await SaveAsync(page, new([]), new(["library", "pool"], s_night));
        await SaveAsync(page, shown, new(["pool", "school"], s_night with { From = "21:00" }));

        var saved = await SaveAsync(page, shown, new(["library", "market"], s_night with { To = "08:00" }));

        Assert.Equal(["school", "market"], saved.MutedOrigins);
        Assert.Equal(new Hours("21:00", "08:00", "Europe/Paris"), saved.Quiet);
    }

    [Fact]
    public async Task Edit_OfAMute_LeavesQuietHoursOffThatWereTurnedOffElsewhere()
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        var shown = await SaveAsync(page, new([]), new([], s_night));
        await SaveAsync(page, shown, new([]));

        Assert.Null((await SaveAsync(page, shown, new(["library"], s_night))).Quiet);
    }

    [Fact]
    public async Task Edit_WithInvalidHoursOrTooManyMutes_IsRefused()
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        await SaveAsync(page, new([]), new([.. Enumerable.Range(0, 50).Select(number => $"sender-{number}")]));

        foreach (var entered in (Choices?[])[new(["library"]), new([], s_night with { To = "25:00" }), null])
        {
            using var response = await SendAsync(page, new([]), entered);
            Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        }
    }

    private static Task<HttpResponseMessage> SendAsync(HttpClient page, Choices shown, Choices? entered) =>
        page.PatchAsJsonAsync(
            "/push/preferences".ToUri(),
            new { shown, entered },
            TestContext.Current.CancellationToken
        );

    private static async Task<Choices> SaveAsync(HttpClient page, Choices shown, Choices entered)
    {
        using var response = await SendAsync(page, shown, entered);
        return (
            await response
                .EnsureSuccessStatusCode()
                .Content.ReadFromJsonAsync<Choices>(TestContext.Current.CancellationToken)
        )!;
    }

    private sealed record Choices(string[] MutedOrigins, Hours? Quiet = null);

    private sealed record Hours(string From, string To, string TimeZone);
}
