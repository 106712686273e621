using System.CommandLine;

namespace Actors.Api.Cli;

/// <summary>The commands that need no running server: tokens, in the data folder itself; keys and checks.</summary>
internal static class ToolCommands
{
    public static async Task<int> RunAsync(ParseResult parsed, Func<WebApplication> build)
    {
        var command = parsed.CommandResult.Command;
        var scopes = (parsed.GetValue(Commands.Scope) ?? [])
            .SelectMany(text => text.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries))
            .ToArray();
        if (command == Commands.TokenCreate && ProblemOf(parsed.GetRequiredValue(Commands.Name), scopes) is { } problem)
        {
            return Exit.With(Exit.Refused, problem);
        }

        await using var app = build();
        if (command == Commands.CheckStatus)
        {
            return Print(await app.Services.GetRequiredService<BbbCheck>().RunAsync(CancellationToken.None));
        }

        var (tokens, audit) = (
            app.Services.GetRequiredService<TokenService>(),
            app.Services.GetRequiredService<AuditLog>()
        );
        if (command == Commands.TokenCreate)
        {
            if (!TryReadExpiry(parsed.GetValue(Commands.Expires), app.Services, out var expiresAt))
            {
                return Exit.With(Exit.Refused, $"--expires must be a time in the future. {TimeConverter.Hint}");
            }

            var origin = new TokenOrigin($"{Environment.UserName} on the command line", expiresAt);
            var (token, secret) = await tokens.CreateAsync(
                parsed.GetRequiredValue(Commands.Name),
                scopes,
                origin,
                CancellationToken.None
            );
            await audit.AddAsync(Here("token create", TokenService.Describe(token)));
            Console.WriteLine(secret);
            return Exit.Done;
        }

        if (command == Commands.RecordBackup)
        {
            await RecordBackupAsync(app.Services);
            await audit.AddAsync(Here(command.Name, ""));
            return Exit.Done;
        }

        if (command == Commands.TokenList)
        {
            foreach (var token in await tokens.ListAsync(CancellationToken.None))
            {
                var expiry = token.ExpiresAt is null ? "" : $"  expires {Times.Format(token.ExpiresAt)}";
                var creator = token.CreatedBy is null ? "" : $"  created by {token.CreatedBy}";
                var details = string.Join(' ', token.Scopes) + expiry + creator;
                Console.WriteLine($"{token.Id}  {token.CreatedAt:yyyy-MM-dd}  {token.Name}  {details}");
            }

            return Exit.Done;
        }

        var id = parsed.GetRequiredValue(Commands.Id);
        var revoked = await tokens.RevokeAsync(id, CancellationToken.None);
        await audit.AddAsync(
            Here("token revoke", id, revoked ? StatusCodes.Status200OK : StatusCodes.Status404NotFound)
        );
        return revoked ? Exit.Done : Exit.With(Exit.Failed, $"No token in force has the id '{id}' (see 'token list').");
    }

    /// <summary>Makes a key pair by which push services know us, and writes it as settings; nothing is stored.</summary>
    public static int Vapid()
    {
        var pair = VapidKeyPair.Create();
        Console.WriteLine($"Push:PublicKey={pair.PublicKey}");
        Console.WriteLine($"Push:PrivateKey={pair.PrivateKey}");
        // beside the settings, so that > file has nothing but these
        Console.Error.WriteLine(
            "A browser's subscription belongs to the pair it was made with: with another pair all of them end, and everybody has to subscribe again."
        );
        Console.Error.WriteLine(
            "Without these settings a pair is made and kept in the database. Whoever has the private key can send in your name."
        );
        return Exit.Done;
    }

    public static Task RecordBackupAsync(IServiceProvider stores, DateTimeOffset? madeAt = null) =>
        stores
            .GetRequiredService<StatusStore>()
            .RecordBackupAsync($"{Environment.UserName}@{Environment.MachineName}", CancellationToken.None, madeAt);

    /// <summary>A line of the security log for what a command did.</summary>
    public static AuditEvent Here(string what, string about, int status = StatusCodes.Status200OK) =>
        new($"{Environment.UserName} at the server's machine", "", what, about, $"{status}");

    private static string? ProblemOf(string name, string[] scopes) =>
        !TokenService.IsName(name) ? $"A token's name has 1 to {TokenService.MaxNameLength} characters in one line."
        : scopes.Length == 0 ? $"A token needs a scope: --scope with one or more of {string.Join(", ", Scopes.All)}."
        : Array.Find(scopes, scope => !Scopes.IsKnown(scope)) is { } unknown
            ? $"There is no scope '{unknown}'. The scopes are: {string.Join(", ", Scopes.All)}."
        : null;

    private static bool TryReadExpiry(string? text, IServiceProvider services, out DateTimeOffset? expiresAt)
    {
        var zone = services.GetRequiredService<PublicOptions>().Zone;
        var now = services.GetRequiredService<TimeProvider>().GetUtcNow();
        return Times.TryParse(text, zone, out expiresAt) && (text is null || expiresAt > now);
    }

    private static int Print(ImmutableArray<ServerCheck> results)
    {
        if (results.IsEmpty)
        {
            return Exit.With(
                Exit.Failed,
                "The settings name no BigBlueButton server (Bbb:Servers:{name}:Url and :Secret)."
            );
        }

        foreach (var result in results)
        {
            if (result.Problem is not null)
            {
                Console.WriteLine($"{result.Name}  BAD  {result.Url}\n  {result.Problem}\n  {result.Remedy}");
                continue;
            }

            var version = result.Version is null ? "" : $", BigBlueButton {result.Version}";
            var secret = result.Secret == "previous" ? ", still knows the previous secret" : "";
            var drained = result.Drained ? ", drained" : "";
            Console.WriteLine($"{result.Name}  good  {result.Url}");
            Console.WriteLine(
                $"  answers in {result.Milliseconds:0} ms{version}{secret}{drained}; {result.Meetings} conferences, {result.Participants} people"
            );
        }

        return results.All(result => result.Problem is null) ? Exit.Done : Exit.Failed;
    }
}
