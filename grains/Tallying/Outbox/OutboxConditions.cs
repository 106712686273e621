namespace Actors.Tallying.Outbox;

/// <summary>Decides in SQL whether a row of the outbox may be sent.</summary>
internal static class OutboxConditions
{
    /// <summary>A row <c>m</c> with its certificate <c>c</c> and message <c>l</c>. Either can be missing.</summary>
    public const string Rows =
        "tally_outbox m LEFT JOIN tally_certificate c ON c.certificate = m.certificate "
        + "LEFT JOIN tally_message l ON l.id = m.message";

    public static readonly string IsReleased = $"l.state = {(int)MessageState.Released}";

    /// <summary>The condition that the holder is still expected at sessions, perhaps with a replacement.</summary>
    private static readonly string s_holdsTicketWithoutSession = $"""
        EXISTS (SELECT 1 FROM tally_certificate held
          WHERE held.certificate = {TicketSql.Current(TicketSql.TicketId("c"))}
            AND {TicketSql.HolderId("held")} = {TicketSql.HolderId("c")} AND NOT held.revoked AND NOT held.blocked
            AND held.session_id IS NULL AND held.scope <> {(int)SessionScope.Any})
        """;

    /// <summary>The condition that a notice of the event's new date or place has been followed by another.</summary>
    private static readonly string s_hasLaterEventNotice = $"""
        (l.notice = {(int)ScheduleNoticeKind.Moved} AND l.session_id IS NULL AND EXISTS (
          SELECT 1 FROM tally_outbox again JOIN tally_message later ON later.id = again.message
          WHERE again.certificate = m.certificate AND later.notice = l.notice AND later.session_id IS NULL
            AND later.revision > l.revision))
        """;

    /// <summary>The condition that a row's email may still go to its address. The first match decides.</summary>
    /// <remarks>A call-off outlasts the tickets and the waiting list that it ends. Pass the parameter <c>@now</c>.</remarks>
    public static readonly string Qualifies = $"""
        (CASE WHEN NOT m.is_sign_up AND NOT {OutboxSql.IsCurrentAddress} THEN FALSE
          WHEN {OutboxSql.IsTicketMail} THEN {TicketStore.CanBeIssuedSql}
          WHEN m.is_expected AND NOT {s_holdsTicketWithoutSession} THEN FALSE
          WHEN NOT m.is_sign_up AND NOT m.is_expected AND {HasLeftSession} THEN FALSE
          WHEN l.notice = {(int)ScheduleNoticeKind.CalledOff} THEN m.is_sign_up OR NOT c.erased
          WHEN l.expires_at <= @now OR {IsSuperseded} OR {s_hasLaterEventNotice} THEN FALSE
          WHEN l.notice = {(int)ScheduleNoticeKind.Cancelled} THEN NOT c.erased AND NOT {TicketSql.IsReplaced("c")}
          WHEN m.is_expected THEN NOT c.erased AND EXISTS (SELECT 1 FROM tally_session e WHERE e.id = l.session_id)
          WHEN m.is_sign_up THEN {HasSignUp}
          ELSE {AttendeeMessageStore.MayBeWrittenToSql("l.is_for_blocked", "l.is_for_inside")} END)
        """;

    /// <summary>A ticket email waits until it qualifies again. A message takes its turn, and is then skipped.</summary>
    public static readonly string IsDue =
        $"{OutboxSql.IsRequested} AND CASE WHEN {OutboxSql.IsTicketMail} THEN {OutboxSql.IsDueTicketMail} "
        + $"ELSE {IsReleased} END";

    public const string HasSignUp = "EXISTS (SELECT 1 FROM tally_sign_up w WHERE w.id = m.certificate)";

    /// <summary>The condition that a ticket is no longer for the session of its notice.</summary>
    private const string HasLeftSession =
        "l.session_id IS NOT NULL AND (c.session_id IS NULL OR c.session_id <> coalesce(m.notice_session_id, l.session_id))";

    /// <summary>The condition that a notice's session has been moved or called off since.</summary>
    private const string IsSuperseded =
        "EXISTS (SELECT 1 FROM tally_session e WHERE e.id = l.session_id AND e.revision > l.revision)";
}
