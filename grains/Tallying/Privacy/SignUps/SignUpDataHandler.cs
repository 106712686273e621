using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Finds, exports and erases a sign-up in any state. Its tickets are records of their own.</summary>
internal sealed class SignUpDataHandler(
    SignUpStore signUps,
    SignUpPageStore signUpPages,
    SignUpRecordStore records,
    SignUpAnswerPublisher answers,
    CompanionDataHandler companions,
    TicketOriginStore origins,
    EventSessionStore sessions,
    ErasureStore erasures,
    MailErasureStore mails,
    OutboxStore outbox,
    TimeProvider time
) : IPersonalDataHandler
{
    public const string KindName = "sign-up";

    public string Kind => KindName;

    public LocalizableText Title => SignUpDataExport.Title;

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        List<PersonalRecord> found = [];
        var match = new PersonMatch(query.Text);

        // Answers and companions are not searched, because a person whom a form mentions must not get its record.
        var matches = await records.SearchAsync(
            match.CreateFilter(),
            signUp => match.IsMatch([signUp.Name, signUp.Email]),
            cancellationToken
        );
        foreach (var signUp in matches.Take(IPersonalDataHandler.MaxResults + 1))
        {
            var eventName = await GetEventNameAsync(signUp, cancellationToken);
            found.Add(new(GetId(signUp), signUp.Name, [eventName, signUp.Email], [signUp.Email]));
        }

        return found;
    }

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(
        string id,
        CancellationToken cancellationToken
    ) =>
        await ReadAsync(id, cancellationToken) is { } signUp
            ? await CreateExportAsync(signUp, cancellationToken)
            : null;

    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken) =>
        new()
        {
            MailIdPrefixes = Parse(id) is { } key ? [SignUpNotice.GetIdPrefix(key.Campaign, key.SignUp)] : [],
            MailRecipients = await ReadAsync(id, cancellationToken) is { } signUp ? [signUp.Email] : [],
        };

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        if (await ReadAsync(id, cancellationToken) is { } signUp)
        {
            await answers.WithdrawAsync(signUp.Id, cancellationToken);
            await origins.MarkFromSignUpAsync(signUp.Campaign, signUp.Booking, cancellationToken);
            if (!await records.TryDeleteAsync(signUp.Id, cancellationToken))
            {
                return false;
            }
        }

        // Last, because a message can be written to the sign-up for as long as it exists.
        if (Parse(id) is { } key)
        {
            await outbox.EraseAsync(key.Campaign, key.SignUp, cancellationToken);
        }

        return true;
    }

    public async Task WithholdAsync(string id, CancellationToken cancellationToken)
    {
        if (Parse(id) is { } key)
        {
            await outbox.EraseAsync(key.Campaign, key.SignUp, cancellationToken);
        }
    }

    /// <summary>Returns the sign-up that an attendee filled in. A guest's export has none.</summary>
    public async Task<IReadOnlyList<PersonalDataSection>> ExportForAttendeeAsync(
        ImmutableArray<AttendeeTicket> chain,
        CancellationToken cancellationToken
    ) =>
        await FindSourceAsync(chain, cancellationToken) is { } signUp && IsAuthor(chain, signUp)
            ? await CreateExportAsync(signUp, cancellationToken)
            : [];

    /// <summary>Erases the sign-up that an attendee filled in, or whose last ticket the attendee has.</summary>
    /// <remarks>
    /// The attendee also leaves the address's waiting sign-ups, or a free place would bring the name back.
    /// </remarks>
    public async Task EraseForAttendeeAsync(
        ImmutableArray<AttendeeTicket> chain,
        string partOf,
        CancellationToken cancellationToken
    )
    {
        if (await FindSourceAsync(chain, cancellationToken) is not { } signUp)
        {
            return;
        }

        var others = await signUps.ListForOwnerAsync(signUp, time.GetUtcNow(), cancellationToken);
        foreach (var waiting in others.Where(other => other.State < SignUpState.Booked && other.Id != signUp.Id))
        {
            await (
                IsAuthor(chain, waiting)
                    ? EraseForBookingAsync(waiting.Campaign, waiting.Booking, partOf, cancellationToken)
                    : companions.EraseFromAsync(waiting, name => HasName(chain, name), partOf, cancellationToken)
            );
        }

        var ownCount = chain.Count(ticket => ticket.Booking == signUp.Booking);
        if (IsAuthor(chain, signUp) || await records.CountCertificatesAsync(signUp, cancellationToken) == ownCount)
        {
            await EraseForBookingAsync(signUp.Campaign, signUp.Booking, partOf, cancellationToken);
        }
    }

    /// <summary>Erases the sign-up that a booking comes from, if there is one.</summary>
    /// <remarks>It gets an erasure of its own, because a backup can have it without its tickets.</remarks>
    public async Task EraseForBookingAsync(
        string campaign,
        Guid booking,
        string partOf,
        CancellationToken cancellationToken
    )
    {
        if (await signUps.FindByBookingAsync(campaign, booking, cancellationToken) is { } signUp)
        {
            await erasures.RequestAsync(Kind, GetId(signUp), cancellationToken, partOf);
            var prefix = SignUpNotice.GetIdPrefix(campaign, signUp.Id);
            await mails.EraseAsync(ids: [], [prefix], time.GetUtcNow(), cancellationToken);
            await EraseAsync(GetId(signUp), cancellationToken);
        }
    }

    private static string GetId(SignUp signUp) => $"{signUp.Campaign}:{signUp.Id:N}";

    private static (string Campaign, Guid SignUp)? Parse(string id) =>
        id.Split(':') is [var campaign, var uuid] && Guid.TryParse(uuid, out var signUp) ? (campaign, signUp) : null;

    private static bool IsAuthor(ImmutableArray<AttendeeTicket> chain, SignUp signUp) => HasName(chain, signUp.Name);

    private static bool HasName(ImmutableArray<AttendeeTicket> chain, string name) =>
        chain.Any(ticket => NameKey.AreSame(ticket.ToCertificate().ReadHolder().Name.Full, name));

    private async Task<SignUp?> ReadAsync(string id, CancellationToken cancellationToken) =>
        Parse(id) is { } key ? await signUps.FindAsync(key.Campaign, key.SignUp, cancellationToken) : null;

    private async Task<SignUp?> FindSourceAsync(
        ImmutableArray<AttendeeTicket> chain,
        CancellationToken cancellationToken
    ) =>
        chain.FirstOrDefault(ticket => ticket.Booking is not null) is { Booking: { } booking } first
            ? await signUps.FindByBookingAsync(first.Campaign, booking, cancellationToken)
            : null;

    private async Task<string> GetEventNameAsync(SignUp signUp, CancellationToken cancellationToken) =>
        (await signUpPages.FindEventAsync(signUp.Campaign, cancellationToken))?.Name ?? signUp.Campaign;

    private async Task<IReadOnlyList<PersonalDataSection>> CreateExportAsync(
        SignUp signUp,
        CancellationToken cancellationToken
    ) =>
        SignUpDataExport.Create(
            signUp,
            await GetEventNameAsync(signUp, cancellationToken),
            await sessions.FindAsync(signUp.Campaign, signUp.SessionId, cancellationToken)
        );
}
