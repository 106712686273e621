namespace Actors.Api.Printing;

/// <summary>Lets staff answer requests for refunds, and see a member's prints and refunds.</summary>
internal sealed class RefundService(
    IGrainFactory grains,
    RefundRequestStore requests,
    PrintRefunder refunder,
    MemberDirectory members,
    TerminalNames names,
    StaffActions actions
)
{
    public async Task<long> CountOpenRequestsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PrintScopes.FileService);
        return await requests.CountOpenAsync(cancellationToken);
    }

    public async Task<ListPage<HelpDeskRefundRequest>> SearchRequestsAsync(
        Caller caller,
        ListQuery query,
        bool isAnswered,
        CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, PrintScopes.FileService).RecordReadAsync(PrintAudit.ViewRefundRequests);
        var page = await requests.SearchAsync(query, isAnswered, cancellationToken);
        var terminals = await names.LoadAllAsync(cancellationToken);
        var owners = await members.ListAsync(
            page.Items.Select(request => request.Member).Distinct(),
            cancellationToken
        );
        var ownerNames = owners.ToDictionary(owner => owner.Id, MemberDirectory.GetDisplayName);
        return page.Select(request => new HelpDeskRefundRequest(
            request.Id,
            request.Status,
            ownerNames.GetValueOrDefault(request.Member),
            request.Member == GuestAccount.Id,
            request.FileName,
            request.Charged ?? request.Sheets,
            request.Charged is not null,
            request.PrintedAt,
            request.AskedAt,
            terminals.GetValueOrDefault(request.Terminal),
            new ObservedTerminal(
                request.IsConnected,
                request.IsConnected ? null : request.SeenAt,
                request.PrinterProblem,
                request.JobState,
                request.JobReason
            )
        ));
    }

    /// <summary>Makes sure that a print does not count. It also works after a decline, and without the file.</summary>
    public Task GrantAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithRequestAsync(
            caller,
            PrintAudit.RefundPrint,
            id,
            async request =>
            {
                // Cancel first: the job may be charged until then, and never afterwards.
                if (request is { Charged: null, Job: { } job })
                {
                    await CancelAloneAsync(request, job);
                }

                await refunder.TryRefundAsync(request.File, id, CancellationToken.None);
                await requests.AnswerAsync(id, RefundStatus.Granted, CancellationToken.None);
            },
            cancellationToken
        );

    public Task DeclineAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithRequestAsync(
            caller,
            PrintAudit.DeclineRefund,
            id,
            async request =>
            {
                // The job may still fail, and its owner would then be refused sheets that were never charged.
                if (request.Charged is null)
                {
                    throw new ProblemException(
                        Problem.Conflict,
                        Translatable("No sheets have been counted for this print, so there is nothing to decline.")
                    );
                }

                await requests.AnswerAsync(id, RefundStatus.Declined, cancellationToken);
                if (await requests.FindAsync(id, cancellationToken) is { Status: RefundStatus.Granted })
                {
                    throw new ProblemException(Problem.Conflict, Translatable("This print is already refunded."));
                }
            },
            cancellationToken
        );

    /// <remarks>The names of files are left out, because they need the scope of the help desk.</remarks>
    public async Task<ListPage<FilePrint>> ListMemberPrintsAsync(
        Caller caller,
        long member,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PrintScopes.UserUpdate);
        if (await members.ListAsync([member], cancellationToken) is [])
        {
            throw new ProblemException(PrintProblems.UnknownMember);
        }

        await access.RecordReadAsync(PrintAudit.GetMember, subject: PrintAuditWords.Member(member));
        var page = await requests.ListPrintsOfMemberAsync(member, query, cancellationToken);
        var terminals = await names.LoadAllAsync(cancellationToken);
        return page.Select(print => new FilePrint(
            print.Id,
            print.At,
            terminals.GetValueOrDefault(print.Terminal),
            print.Sheets,
            print.Refund
        ));
    }

    /// <summary>A grant forgives only the print that staff saw, and a cancelled job charges none of its files.</summary>
    private async Task CancelAloneAsync(RefundRequest request, Guid job)
    {
        var terminal = grains.GetTerminalGrain(request.Terminal);
        if ((await terminal.GetAsync()).GetOpenJobs(request.File).Any(open => open.Id == job && open.Files > 1))
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable(
                    "This file was sent together with others, and their job is unfinished. Answer once it has "
                        + "ended, or cancel all of it under Files."
                )
            );
        }

        await terminal.ForceCancelJobAsync(job);
    }

    private async Task WithRequestAsync(
        Caller caller,
        AuditAction action,
        Guid id,
        Func<RefundRequest, Task> act,
        CancellationToken cancellationToken
    )
    {
        var request = await requests.FindAsync(id, cancellationToken);
        await actions.RunAsync(caller, action, PrintScopes.FileService, Describe(request), ActAsync);

        async Task<bool> ActAsync()
        {
            if (request is null)
            {
                throw new ProblemException(Problem.NotFound, Translatable("This refund request no longer exists."));
            }

            await act(request);
            return true;
        }
    }

    private static AuditDetails Describe(RefundRequest? request)
    {
        if (request is null)
        {
            return "";
        }

        var sheets = PrintAuditWords.Sheets(request.Charged ?? request.Sheets);
        var about = PrintAuditWords.File + $" {request.File}: " + sheets;
        return request.Member == GuestAccount.Id ? about : PrintAuditWords.Member(request.Member) + ", " + about;
    }
}
