namespace Actors.Browser.Tests.Printing;

/// <summary>Common setup for the printing tests.</summary>
internal static class PrintTestSetup
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static Task<ApiServer> StartApiAsync(params string[] settings) =>
        StartApiAsync(TimeProvider.System, settings);

    /// <summary>Starts the API with a QR token lifetime that is long enough for slow tests.</summary>
    public static Task<ApiServer> StartApiAsync(TimeProvider clock, params string[] settings) =>
        TestApi.StartAsync(clock, ["--Print:QR_TOKEN_TTL", "300", .. settings]);

    /// <summary>
    /// Creates the member Ivanov (1015000) and a terminal named Hall, and returns the terminal's token.
    /// </summary>
    public static async Task<string> CreateMemberAndTerminalAsync(ApiServer api)
    {
        using var client = api.CreateClient();
        using var members = await client.PostAsJsonAsync(
            "/print/is_union_member",
            new
            {
                users = new[]
                {
                    new
                    {
                        username = "Ivanov",
                        union_number = "1015000",
                        student_number = (string?)null,
                    },
                },
            },
            Cancellation
        );
        members.EnsureSuccessStatusCode();
        return await CreateTerminalAsync(api, "Hall");
    }

    /// <summary>Creates a terminal, and returns its token.</summary>
    public static async Task<string> CreateTerminalAsync(ApiServer api, string name)
    {
        using var client = api.CreateClient();
        using var terminal = await client.PostAsJsonAsync("/api/print/terminals", new { name }, Cancellation);
        terminal.EnsureSuccessStatusCode();
        return (await terminal.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("token").GetString()!;
    }
}
