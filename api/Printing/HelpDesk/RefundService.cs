namespace Actors.Api.Printing;

/// <summary>Lets staff answer requests for refunds, cancel or refund one print, and see a member's prints.</summary>
internal sealed class RefundService(
    RefundRequestStore requests,
    PrintRecords records,
    PrintOrders orders,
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
            ),
            request.State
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
                if (await records.FindAsync(id, CancellationToken.None) is { } print)
                {
                    await orders.RefundAsync(print, CancellationToken.None);
                }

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
        var page = await records.ListOfMemberAsync(member, query, cancellationToken);
        var terminals = await names.LoadAllAsync(cancellationToken);
        return page.Select(print => FilePrint.From(print, terminals.GetValueOrDefault(print.Terminal)));
    }

    /// <summary>Refunds a print, which stays in the statistics. It also works without the file.</summary>
    /// <param name="file">The file that the print must belong to, or null for any.</param>
    public Task RefundPrintAsync(Caller caller, Guid id, Guid? file, CancellationToken cancellationToken) =>
        WithPrintAsync(
            caller,
            PrintAudit.RefundPrint,
            id,
            print =>
                print is { IsCounted: true } && (file ?? print.File) == print.File
                    ? orders.RefundAsync(print, CancellationToken.None)
                    : throw new ProblemException(
                        Problem.NotFound,
                        Translatable("No such print was charged to this file's owner.")
                    ),
            cancellationToken
        );

    /// <summary>Cancels one print, even while it is printing. The other files of its job are still printed.</summary>
    public Task CancelPrintAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithPrintAsync(
            caller,
            PrintAudit.CancelJob,
            id,
            async print =>
            {
                if (print is null || !await orders.CancelAsync(print, CancelScope.Any, CancellationToken.None))
                {
                    throw new ProblemException(PrintProblems.NoJob);
                }
            },
            cancellationToken
        );

    private async Task WithPrintAsync(
        Caller caller,
        AuditAction action,
        Guid id,
        Func<PrintRecord?, Task> act,
        CancellationToken cancellationToken
    )
    {
        var print = await records.FindAsync(id, cancellationToken);
        var about = print is null ? "" : Describe(print.Member, print.File, print.Sheets + print.Held);
        await actions.RunAsync(caller, action, PrintScopes.FileService, about, async () =>
        {
            await act(print);
            return true;
        });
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
        var about = request is null ? "" : Describe(request.Member, request.File, request.Charged ?? request.Sheets);
        await actions.RunAsync(caller, action, PrintScopes.FileService, about, ActAsync);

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

    private static AuditDetails Describe(long? member, Guid file, int sheets)
    {
        var about = PrintAuditWords.File + $" {file}: " + PrintAuditWords.Sheets(sheets);
        return member is null or GuestAccount.Id ? about : PrintAuditWords.Member(member.Value) + ", " + about;
    }
}
