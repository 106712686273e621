namespace Actors.Api.Tallying.Attendees;

/// <summary>Shows and exports a campaign's register, and takes the ticks of staff.</summary>
/// <remarks>A register reads every ticket of its period, so no page may poll it.</remarks>
internal sealed class RegisterService(
    RegisterReader registers,
    RegisterTickStore ticks,
    ArrivalStore arrivals,
    RegisterLimiter limiter,
    AttendeeListReader lists,
    EntryRulesLookup rules,
    ActionLimiter actionLimiter,
    CampaignActions actions,
    TimeProvider time
)
{
    public async Task<RegisterView> GetPageAsync(
        Caller caller,
        string slug,
        RegisterQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var period = query.ParsePeriod();
        await access.RecordReadAsync(TallyAudit.ListCertificates);
        return await UseAsync(
            slug,
            period,
            register => Task.FromResult(RegisterView.Create(register, query, time.GetUtcNow())),
            cancellationToken
        );
    }

    /// <summary>Returns the workbook of a period. It is audited because it contains personal data.</summary>
    public Task<byte[]> ExportAsync(
        Caller caller,
        string slug,
        RegisterQuery query,
        Language language,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(caller, TallyAudit.ExportRegister, slug, Needs.Read | Needs.Exists | Needs.AnyState, async _ =>
        {
            var period = query.ParsePeriod();
            await actionLimiter.CountExportAsync(caller, cancellationToken);
            return await UseAsync(slug, period, WriteAsync, cancellationToken);

            async Task<byte[]> WriteAsync(Register register)
            {
                using var file = new MemoryStream();
                await new RegisterWorkbook(register, time.GetUtcNow(), language).WriteAsync(file, cancellationToken);
                return file.ToArray();
            }
        });

    /// <summary>Records that a certificate's holder attended a date that has begun. It is no check-in.</summary>
    /// <returns>False if the person already counts for that date.</returns>
    public Task<bool> TickAsync(Caller caller, string slug, Guid certificate, DateOnly day, Guid? sessionId) =>
        RunAsync(caller, TallyAudit.TickDate, slug, certificate, day, async (person, dates) =>
        {
            var now = time.GetUtcNow();
            var date = dates.GetDate(new RegisterTick(person.Main.HolderId, day, sessionId));
            if (date.Session?.Id != sessionId)
            {
                throw Refuse(Translatable("This session has been moved or deleted. Check the dates, and try again."));
            }

            if (date.Session is { IsCalledOff: true })
            {
                throw Refuse(Translatable("This session has been called off."));
            }

            if (!dates.HasBegun(date, now))
            {
                throw Refuse(Translatable("Only a date that has begun can be ticked."));
            }

            if (person.Main.IsErased)
            {
                throw Refuse(Translatable("This attendee’s personal data has been erased, so no date can be added."));
            }

            if (person.Dates.Contains(date))
            {
                return false;
            }

            await ThrowIfDeletedAsync(slug, day);
            await ticks.AddAsync(
                slug,
                new(person.ChooseTicket(date).HolderId, day, sessionId),
                now,
                CancellationToken.None
            );
            return true;
        });

    /// <summary>Takes back the ticks of a date on all the tickets of a certificate's person. Check-ins stay.</summary>
    /// <returns>False if there was none.</returns>
    public Task<bool> UntickAsync(Caller caller, string slug, Guid certificate, DateOnly day, Guid? sessionId) =>
        RunAsync(caller, TallyAudit.UntickDate, slug, certificate, day, async (person, dates) =>
        {
            await ThrowIfDeletedAsync(slug, day);
            var date = dates.GetDate(new RegisterTick(person.Main.HolderId, day, sessionId));
            var stored = await ticks.ListAsync(
                person.Tickets.Select(ticket => ticket.HolderId),
                CancellationToken.None
            );
            var matching = stored.Where(tick => dates.GetDate(tick) == date).ToList();
            await ticks.RemoveAsync(slug, matching, CancellationToken.None);
            return matching.Count > 0;
        });

    private static ProblemException Refuse(LocalizableText reason) => new(Problem.Invalid, reason);

    /// <remarks>The person may already count for such a day, by a check-in that has been deleted.</remarks>
    private async Task ThrowIfDeletedAsync(string slug, DateOnly day)
    {
        if (day < await arrivals.FindRowsCompleteFromAsync(slug, CancellationToken.None))
        {
            throw Refuse(Translatable("This date has passed its retention period, so it can no longer be changed."));
        }
    }

    private Task<bool> RunAsync(
        Caller caller,
        AuditAction action,
        string slug,
        Guid certificate,
        DateOnly day,
        Func<RegisterPerson, AttendanceRules, Task<bool>> change
    )
    {
        var about = $"{certificate} {AttendeeQuery.FormatDay(day)}";
        return actions.RunAsync(caller, action, slug, Needs.Write | Needs.Exists | Needs.Editable, about, async _ =>
        {
            if (!Register.AllDays.Contains(day))
            {
                throw Refuse(Translatable("'{field}' must be a date such as 2026-06-12.", "day"));
            }

            var current = await rules.GetCurrentAsync(slug);
            var person = await registers.FindPersonAsync(slug, current, certificate, CancellationToken.None)
                ?? throw new ProblemException(TallyProblems.CertificateUnknown);
            return await change(
                person,
                await registers.LoadRulesAsync(slug, current, new(day, day), CancellationToken.None)
            );
        });
    }

    private async Task<T> UseAsync<T>(
        string slug,
        DayRange period,
        Func<Register, Task<T>> use,
        CancellationToken cancellationToken
    )
    {
        await lists.WaitUntilCurrentAsync(slug, cancellationToken);
        var current = await rules.GetCurrentAsync(slug);
        return await limiter.RunAsync(
            async () => await use(await registers.ReadAsync(slug, current, period, cancellationToken)),
            cancellationToken
        );
    }
}
