namespace Actors.Api.Printing;

/// <summary>Authorizes, validates and audits the staff operations on terminals.</summary>
internal sealed class TerminalService(
    IGrainFactory grains,
    TokenService tokens,
    AccessExpiryService accessExpiry,
    TerminalNames names,
    PinLimiter pins,
    PrintLedger ledger,
    StaffActions actions,
    TimeProvider time
)
{
    public static LocalizableText AddedNotice { get; } =
        Translatable("A print terminal was added with your account. You can see it in the console, under “Printing”.");

    /// <summary>Searches, sorts and pages terminals in memory, because their status comes from grains.</summary>
    public static ListPage<TerminalResponse> GetPage(IEnumerable<TerminalResponse> terminals, ListQuery query) =>
        terminals.Page(
            query,
            terminal => terminal.Name,
            ("name", terminal => terminal.Name),
            ("seenAt", terminal => terminal.Connected ? DateTimeOffset.MaxValue : terminal.SeenAt),
            ("printer", terminal => terminal.Printer?.Problem is null)
        );

    /// <summary>Creates a terminal by issuing an API token for it.</summary>
    public Task<(ApiToken Token, string Secret)> CreateTerminalAsync(
        Caller caller,
        string name,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PrintAudit.CreateTerminal,
            PrintScopes.TerminalService,
            about: "",
            async () =>
            {
                ValidateTerminalName(name);
                var origin = await accessExpiry.GetOriginAsync(caller, PrintScopes.TerminalService, cancellationToken);
                origin = origin with { Notice = AddedNotice };
                return await tokens.CreateAsync(name, [PrintScopes.QrTaskGet], origin, cancellationToken);
            },
            static created => TokenService.Describe(created.Token)
        );

    /// <summary>Confirms a kiosk's pairing code. The kiosk receives its API token the next time it polls.</summary>
    public Task<bool> ConfirmPairingAsync(Caller caller, string code, string name) =>
        actions.RunAsync(caller, PrintAudit.ConfirmPairing, PrintScopes.TerminalService, name, async () =>
        {
            ValidateTerminalName(name);
            code = string.Concat(TypedCode.Normalize(code).Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant();
            var origin = await accessExpiry.GetOriginAsync(caller, PrintScopes.TerminalService, CancellationToken.None);
            var createdBy = $"{origin.CreatedBy}, kiosk pairing";
            if (
                !PairingEndpoints.IsWellFormedCode(code)
                || !await grains.GetPairingGrain(code).ConfirmAsync(name, createdBy, origin.NotAfter)
            )
            {
                throw new ProblemException(
                    PrintProblems.UnknownPairing,
                    Translatable(
                        "No print terminal shows this code. Check its screen again: codes expire after a few minutes."
                    )
                );
            }

            return true;
        });

    public async Task<ImmutableArray<TerminalResponse>> ListTerminalsAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PrintScopes.TerminalService);
        var known = (await tokens.ListAsync(cancellationToken))
            .Where(token => TerminalNames.IsTerminal(token.Scopes))
            .ToList();
        return await FanOut.SelectAsync(known, token => DescribeTerminalAsync(token, cancellationToken));
    }

    public async Task<TerminalResponse> GetTerminalAsync(
        Caller caller,
        string terminal,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PrintScopes.TerminalService);
        return await DescribeTerminalAsync(await GetTerminalTokenAsync(terminal, cancellationToken), cancellationToken);
    }

    /// <summary>Cancels a job, even if the terminal has received it or its files have been deleted.</summary>
    public Task<bool> CancelTerminalJobAsync(
        Caller caller,
        string terminal,
        Guid job,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PrintAudit.CancelTerminalJob,
            PrintScopes.TerminalService,
            $"{terminal} " + PrintAuditWords.Job + $" {job}",
            async () =>
            {
                await GetTerminalTokenAsync(terminal, cancellationToken);
                return await grains.GetTerminalGrain(terminal).ForceCancelJobAsync(job)
                    ? true
                    : throw new ProblemException(PrintProblems.NoJob);
            }
        );

    /// <summary>Queues a command, which is delivered when the terminal is connected.</summary>
    public Task<QueueStatus> CommandAsync(
        Caller caller,
        string terminal,
        TerminalCommand command,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PrintAudit.CommandTerminal,
            PrintScopes.TerminalService,
            $"{terminal} {command}",
            async () =>
            {
                await GetTerminalTokenAsync(terminal, cancellationToken);
                var id = Guid.NewGuid();
                var status = await Retry.ExecuteAsync(
                    _ => grains.GetTerminalGrain(terminal).QueueCommandAsync(id, command),
                    PrintService.RetryTimeout,
                    time,
                    cancellationToken
                );
                return status is QueueStatus.Full
                    ? throw new ProblemException(PrintProblems.TerminalQueueFull)
                    : status;
            }
        );

    /// <summary>Lets a terminal that wrong PINs have locked accept PINs again.</summary>
    /// <remarks>Its wrong PINs still count towards the limit of all terminals together.</remarks>
    public async Task UnlockTerminalAsync(Caller caller, string terminal, CancellationToken cancellationToken) =>
        await actions.RunAsync(
            caller,
            PrintAudit.UnlockTerminal,
            PrintScopes.TerminalService,
            $"{terminal} {await names.FindAsync(terminal, cancellationToken)}",
            async () =>
            {
                await GetTerminalTokenAsync(terminal, cancellationToken);
                var grain = grains.GetTerminalGrain(terminal);
                if (await pins.GetLockDurationAsync(await grain.GetAsync(), cancellationToken) is null)
                {
                    throw new ProblemException(
                        Problem.Conflict,
                        Translatable("This print terminal is not locked. It already accepts PINs.")
                    );
                }

                await grain.UnlockAsync(Guid.NewGuid());
                return true;
            }
        );

    public Task<bool> RenameTerminalAsync(
        Caller caller,
        string terminal,
        string name,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PrintAudit.RenameTerminal,
            PrintScopes.TerminalService,
            $"{terminal} {ColumnText.Truncate(name)}",
            async () =>
            {
                ValidateTerminalName(name);
                await EnsureCanChangeTerminalAsync(caller, terminal, cancellationToken);
                var isRenamed = await tokens.RenameAsync(terminal, name, cancellationToken);
                await ledger.RenameTerminalAsync(terminal, name, CancellationToken.None);
                return isRenamed;
            }
        );

    /// <summary>Cancels the terminal's jobs and revokes its API token.</summary>
    public async Task RemoveTerminalAsync(Caller caller, string terminal, CancellationToken cancellationToken) =>
        await actions.RunAsync(
            caller,
            PrintAudit.RemoveTerminal,
            PrintScopes.TerminalService,
            $"{terminal} {await names.FindAsync(terminal, cancellationToken)}",
            async () =>
            {
                await EnsureCanChangeTerminalAsync(caller, terminal, cancellationToken);
                await grains.GetTerminalGrain(terminal).RemoveAsync();
                return await tokens.RevokeAsync(terminal, CancellationToken.None);
            }
        );

    private async Task<ApiToken> GetTerminalTokenAsync(string terminal, CancellationToken cancellationToken) =>
        (await tokens.ListAsync(cancellationToken)).FirstOrDefault(token =>
            token.Id == terminal && TerminalNames.IsTerminal(token.Scopes)
        )
        ?? throw new ProblemException(
            Problem.NotFound,
            Translatable("This print terminal does not exist. Check the list of terminals.")
        );

    private async Task<TerminalResponse> DescribeTerminalAsync(ApiToken token, CancellationToken cancellationToken)
    {
        var state = await grains.GetTerminalGrain(token.Id).GetAsync();
        var jobs = state.Jobs.Select((job, index) => TerminalJobResponse.From(job, isOpen: index < state.OpenJobs));
        return new(
            token.Id,
            token.Name,
            state.IsConnected,
            state.SeenAt,
            state.Waiting,
            [.. jobs],
            state.Printer,
            state.PrinterAbilities,
            await pins.GetLockDurationAsync(state, cancellationToken) is { } duration
                ? RoundUpToMinute(time.GetUtcNow() + duration)
                : null
        );
    }

    private static DateTimeOffset RoundUpToMinute(DateTimeOffset instant) =>
        DateTimeOffset.FromUnixTimeSeconds((instant.ToUnixTimeSeconds() + 59) / 60 * 60);

    /// <summary>
    /// Throws unless the caller may rename or remove the terminal. Only an admin may do so if the terminal's API token
    /// also has other scopes.
    /// </summary>
    private async Task EnsureCanChangeTerminalAsync(Caller caller, string terminal, CancellationToken cancellationToken)
    {
        var token = await GetTerminalTokenAsync(terminal, cancellationToken);
        if (token.Scopes.Length > 1 && !caller.HasScope(Scopes.Admin))
        {
            throw new ProblemException(
                Problem.MissingScope,
                Translatable("This print terminal's API key has other permissions too. Ask an administrator.")
            );
        }
    }

    private static void ValidateTerminalName(string name)
    {
        if (!TokenService.IsValidName(name))
        {
            var error = Translatable("Enter a name of 1 to {max} characters on one line.", TokenService.MaxNameLength);
            throw ProblemException.ForField("name", error);
        }
    }
}
