namespace Actors.Api.Printing;

/// <summary>Queues print jobs, and manages members and terminals for staff.</summary>
internal sealed partial class PrintService(
    IGrainFactory grains,
    TokenService tokens,
    TerminalNames names,
    MemberDirectory members,
    MemberRemover remover,
    PrintLog printLog,
    AuditTrail audit,
    TimeProvider time,
    QuotaStore quotas,
    PrinterStore printers,
    PrinterEraser printerEraser,
    PublicOptions organisation,
    IOptions<PrintingOptions> options
)
{
    /// <summary>How long to keep retrying a grain call that gets no response.</summary>
    public static readonly TimeSpan RetryTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Queues the files with these PINs as one job at a terminal. If the job is accepted, its sheets are reserved in
    /// the quotas of the files' owners.
    /// </summary>
    /// <param name="token">The scanned QR token without its prefix, or null for a PIN typed at the terminal.</param>
    /// <param name="surname">The surname that each file's owner must have, or null if the PINs are sufficient.</param>
    public async Task<PrintResult> PrintAsync(
        string terminal,
        string? token,
        ImmutableArray<string> pins,
        string? surname,
        CancellationToken cancellationToken
    )
    {
        // Read the terminal and the files concurrently, to reduce the delay before printing.
        var terminalInfo = grains.GetTerminalGrain(terminal).GetAsync();
        var files = await Task.WhenAll(
            pins.Select(pin =>
                PinLimiter.IsWellFormed(pin)
                    ? grains.GetPrintFileGrain(pin).GetAsync()
                    : Task.FromResult<PrintFileInfo?>(null)
            )
        );
        var abilities = (await terminalInfo).PrinterAbilities;
        var missing = files.Count(file => file is null || !MatchesSurname(file, surname));
        if (missing > 0)
        {
            return PrintProblems.CreateFilesNotFoundResult(missing);
        }

        if (files.Any(file => !file!.IsUploaded))
        {
            return new(PrintProblems.FileNotUploaded);
        }

        var prints = files.Select(file => EffectivePrint.For(file!, abilities)).ToList();
        if (prints.Exists(print => print.Exceeds(options.Value.MaxPageCount)))
        {
            return PrintProblems.CreateTooLongSingleSidedResult(options.Value);
        }

        var effectiveFiles = prints.Select(print => print.File);
        ImmutableArray<QueuedFile> queued =
        [
            .. effectiveFiles.Select(file => new QueuedFile(
                file.Id,
                file.Pin,
                file.StoredName!,
                file.Options.WithExplicitPages(file.Pages),
                file.Sheets,
                file.QuotaAccount,
                Guid.NewGuid(),
                file.Name,
                file.ExpiresAt
            )),
        ];
        var command = new QueuePrintJob(Guid.NewGuid(), token, queued);
        var (status, exceededQuota) = await Retry.ExecuteAsync(
            _ => grains.GetPrintSubmissionGrain(terminal).SubmitAsync(command),
            RetryTimeout,
            time,
            cancellationToken
        );
        if (exceededQuota is { IsGuest: true })
        {
            return PrintProblems.CreateGuestQuotaExceededResult(exceededQuota.Left);
        }

        if (exceededQuota is not null)
        {
            return PrintProblems.CreateQuotaExceededResult(exceededQuota.Limit, exceededQuota.Left);
        }

        if (status is QueueStatus.Queued)
        {
            var job = new QueuedJob(
                command.Id,
                queued.Length,
                queued.Sum(file => file.Sheets),
                prints.Exists(print => print.IsSingleSidedInstead)
            );
            return new(Problem: null, Job: job);
        }

        return new(status is QueueStatus.UnknownToken ? PrintProblems.UnknownQrToken : PrintProblems.TerminalQueueFull);
    }

    /// <summary>Adds members atomically. Each replaces any member with the same union or student number.</summary>
    public Task<int> PutMembersAsync(
        Caller caller,
        ImmutableArray<NewMember> list,
        CancellationToken cancellationToken
    ) => audit.DoAsync(caller, PrintScopes.UserCreate, $"{list.Length} members", async () =>
        {
            caller.EnsureScope(PrintScopes.UserUpdate);
            caller.EnsureScope(PrintScopes.UserDelete);
            if (
                HasDuplicates(list.Select(member => member.UnionNumber))
                || HasDuplicates(list.Select(member => member.StudentNumber))
            )
            {
                throw new ProblemException(PrintProblems.DuplicateMembers);
            }

            await members.AddOrReplaceAsync(list, cancellationToken);
            return list.Length;
        });

    /// <summary>Lists members in the order in which they were added.</summary>
    /// <param name="after">The id of the last member on the previous page.</param>
    public async ValueTask<ImmutableArray<PrintOwner>> ListMembersAsync(
        Caller caller,
        long after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PrintScopes.UserUpdate);
        await audit.AddAccessAsync(caller);
        return await members.ListAsync(after, limit, cancellationToken);
    }

    /// <summary>Deletes and erases the members with this union or student number.</summary>
    public async Task<bool> DeleteMemberAsync(Caller caller, string number, CancellationToken cancellationToken)
    {
        // Write member IDs to the audit log instead of the number, because the number is a credential.
        var ids = await members.FindIdsByNumberAsync(number, cancellationToken);
        var about = string.Join(", ", ids.Select(id => $"member {id}"));
        return await audit.DoAsync(caller, PrintScopes.UserDelete, about, async () =>
        {
            var isDeleted = false;
            foreach (var id in ids)
            {
                isDeleted |= await remover.DeleteAsync(id, cancellationToken);
            }

            return isDeleted
                ? true
                : throw new ProblemException(Problem.NotFound, Translatable("No member has this number."));
        });
    }

    private static bool HasDuplicates(IEnumerable<string?> numbers) =>
        numbers.OfType<string>().CountBy(static number => number).Any(static count => count.Value > 1);

    /// <summary>
    /// Returns whether the file's owner has this upper-case surname. A null surname matches any file.
    /// </summary>
    public static bool MatchesSurname(PrintFileInfo file, string? surname) =>
        surname is null || (file.Owner is { } owner && NameKey.AreSame(owner.Surname, surname));
}
