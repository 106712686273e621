using System.CommandLine;

namespace Actors.Api.Cli;

/// <summary>The commands that need no running API process, such as token management.</summary>
internal static class ToolCommands
{
    public static async Task<int> RunAsync(ParseResult parsed, WebApplicationBuilder builder)
    {
        var command = parsed.CommandResult.Command;
        var scopes = (parsed.GetValue(Commands.ScopeOption) ?? [])
            .SelectMany(text => text.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries))
            .ToArray();
        if (
            command == Commands.TokenCreate
            && ValidateNewToken(parsed.GetRequiredValue(Commands.NameOption), scopes) is { } problem
        )
        {
            return Exit.WithMessage(Exit.InvalidUsage, problem);
        }

        await using var app = builder.Build();
        var lacksDatabase = DataFolder.LacksDatabase(builder.Services);
        if (command is ServiceCommand moduleCommand)
        {
            return await moduleCommand.RunAsync(app.Services, lacksDatabase);
        }

        if (command == Commands.TokenCreate)
        {
            return await CreateTokenAsync(parsed, scopes, app.Services, lacksDatabase);
        }

        DataFolder.ThrowIfDatabaseMissing(builder.Services);
        DataFolder.EnsureWritable(app.Services.GetRequiredService<DataOptions>());
        if (command == ErasureCommands.Erasures)
        {
            return await ErasureCommands.RunAsync(parsed, app.Services);
        }

        var tokens = app.Services.GetRequiredService<TokenService>();
        var audit = app.Services.GetRequiredService<AuditStore>();
        if (command == Commands.RecordBackup)
        {
            var failure = parsed.GetValue(Commands.FailedOption) is { } reason ? ToFailure(reason) : null;
            if (failure is null)
            {
                await RecordBackupAsync(app.Services, parsed.GetValue(Commands.MadeAtOption));
            }

            await app
                .Services.GetRequiredService<StatusStore>()
                .SaveBackupFailureAsync(failure, CancellationToken.None);
            await audit.AddAsync(
                CreateAuditEvent(
                    PlatformAudit.RecordBackup,
                    command.Name,
                    "",
                    failure is null ? StatusCodes.Status200OK : StatusCodes.Status500InternalServerError
                )
            );
            return Exit.Success;
        }

        if (command == Commands.TokenList)
        {
            foreach (var token in await tokens.ListAsync(CancellationToken.None))
            {
                var expiry = token.ExpiresAt is null ? "" : $"  expires {Times.Format(token.ExpiresAt)}";
                var creator = token.CreatedBy is null ? "" : $"  created by {token.CreatedBy}";
                var orig = token.Orig is null ? "" : $"  signs for {token.Orig}";
                var details = TokenService.DescribeScopes(token) + expiry + creator + orig;
                Console.WriteLine($"{token.Id}  {token.CreatedAt:yyyy-MM-dd}  {token.Name}  {details}");
            }

            return Exit.Success;
        }

        var id = parsed.GetRequiredValue(Commands.TokenIdArgument);
        var revoked = await tokens.RevokeAsync(id, CancellationToken.None);
        await audit.AddAsync(
            CreateAuditEvent(
                PlatformAudit.RevokeToken,
                "token revoke",
                id,
                revoked ? StatusCodes.Status200OK : StatusCodes.Status404NotFound
            )
        );
        foreach (var created in await tokens.ListCreatedByAsync(id, CancellationToken.None))
        {
            await Console.Error.WriteLineAsync($"Created with this token and still valid: {created.Id} {created.Name}");
        }

        return revoked
            ? Exit.Success
            : Exit.WithMessage(Exit.Failure, $"No active token has the id '{id}' (see 'token list').");
    }

    public static Task RecordBackupAsync(IServiceProvider stores, DateTimeOffset? madeAt = null) =>
        stores
            .GetRequiredService<StatusStore>()
            .RecordBackupAsync($"{Environment.UserName}@{Environment.MachineName}", CancellationToken.None, madeAt);

    /// <summary>Creates the audit event for a CLI command, attributed to the operating system user.</summary>
    public static AuditEvent CreateAuditEvent(
        AuditAction action,
        string what,
        AuditDetails about,
        int status = StatusCodes.Status200OK
    ) => about.ApplyTo(new(action, $"{Environment.UserName} at the server's machine", "", what, "", $"{status}"));

    /// <summary>A tool's output can be long or empty. Its end usually has the cause.</summary>
    private static string ToFailure(string output)
    {
        const int MaxLength = 500;
        var text = output.Trim();
        return text.Length == 0 ? "No reason was given." : text[Math.Max(0, text.Length - MaxLength)..];
    }

    private static async Task<int> CreateTokenAsync(
        ParseResult parsed,
        string[] scopes,
        IServiceProvider services,
        bool lacksDatabase
    )
    {
        var data = services.GetRequiredService<DataOptions>();
        var expiry = parsed.GetValue(Commands.ExpiresOption);
        if (expiry is not null && !lacksDatabase)
        {
            // Load the time zone that was chosen in the console.
            DataFolder.EnsureWritable(data);
            await services.GetRequiredService<OrganisationProvider>().RefreshAsync(CancellationToken.None);
        }

        if (!TryReadExpiry(expiry, services, out var expiresAt))
        {
            return Exit.WithMessage(
                Exit.InvalidUsage,
                $"--expires must be a time in the future. {TimeConverter.FormatHint}"
            );
        }

        DataFolder.EnsureWritable(data);
        if (lacksDatabase)
        {
            // This is not an error, because an installation script may create a token before the first start.
            await Console.Error.WriteLineAsync(
                $"Creating a new database in {data.FullPath}. The token will not work in an existing installation. "
                    + DataFolder.WrongFolderAdvice
            );
        }

        var tokens = services.GetRequiredService<TokenService>();
        var audit = services.GetRequiredService<AuditStore>();
        var name = parsed.GetRequiredValue(Commands.NameOption);
        var campaigns = (parsed.GetValue(Commands.CampaignOption) ?? []).SelectMany(text => text.Split(','));
        var origin = new TokenOrigin($"{Environment.UserName} on the command line", expiresAt);
        try
        {
            var granted = await tokens.LimitScopesAsync(scopes, [.. campaigns], CancellationToken.None);
            var (token, secret) = parsed.GetValue(Commands.OrigOption) is { } orig
                ? await tokens.CreateSigningKeyAsync(name, granted, origin, orig, CancellationToken.None)
                : await tokens.CreateAsync(name, granted, origin, CancellationToken.None);
            await audit.AddAsync(
                CreateAuditEvent(PlatformAudit.CreateToken, "token create", TokenService.Describe(token))
            );
            Console.WriteLine(secret);
            if (tokens.GetStorageWarning(token) is { } warning)
            {
                await Console.Error.WriteLineAsync(warning.ToString());
            }

            return Exit.Success;
        }
        catch (ProblemException exception)
        {
            return Exit.WithMessage(Exit.InvalidUsage, exception.Message);
        }
    }

    /// <summary>Returns an error message, or null if the name and scopes of a new token are valid.</summary>
    private static string? ValidateNewToken(string name, string[] scopes)
    {
        if (!TokenService.IsValidName(name))
        {
            return $"The token name must be 1 to {TokenService.MaxNameLength} characters on one line.";
        }

        var knownScopes = string.Join(", ", ApiModules.Access.AllScopes);
        if (scopes.Length == 0)
        {
            return $"A token needs a scope. Use --scope with one or more of: {knownScopes}.";
        }

        var unknown = Array.Find(scopes, scope => !ApiModules.Access.IsKnown(scope));
        return unknown is null ? null : $"There is no scope '{unknown}'. The scopes are: {knownScopes}.";
    }

    private static bool TryReadExpiry(string? text, IServiceProvider services, out DateTimeOffset? expiresAt)
    {
        var zone = services.GetRequiredService<PublicOptions>().Zone;
        var now = services.GetRequiredService<TimeProvider>().GetUtcNow();
        return Times.TryParse(text, zone, out expiresAt) && (text is null || expiresAt > now);
    }
}
