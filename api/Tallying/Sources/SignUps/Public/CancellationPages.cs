namespace Actors.Api.Tallying.Sources;

/// <summary>Renders the question before an attendee's cancellation, and its result.</summary>
/// <param name="formPath">The path of the question, to which its form is posted.</param>
/// <param name="backPath">The path of the ticket or booking.</param>
internal sealed class CancellationPages(EventVisit visit, string formPath, string backPath)
{
    private Language Language => visit.Language;

    public EventPageLayout Ask(IssuedTicket ticket) =>
        ShowForm(
            Language.L("Cancel this ticket?"),
            $"""<p class="notice">{Describe(ticket)}</p>""",
            Language.L("Cancel this ticket")
        );

    public EventPageLayout AskWhich(IReadOnlyList<IssuedTicket> tickets, params PublicFormError[] errors) =>
        ShowForm(
            Language.L("Which tickets do you want to cancel?"),
            $"""
            {new PublicFormFields(errors, Language).RenderFormError()}
            <div class="entry">{tickets.Select(RenderChoice)}</div>
            """,
            Language.L("Cancel the selected tickets")
        );

    public EventPageLayout ShowResults(IReadOnlyList<(IssuedTicket Ticket, CancelTicketStatus Outcome)> results)
    {
        var isComplete = results.All(result => result.Outcome is CancelTicketStatus.Cancelled);
        var heading = isComplete
            ? Language.L("Thank you for letting us know")
            : Language.L("A ticket could not be cancelled");
        var rows = results.Select(
            SafeHtml (result) =>
                $"<div><dt translate=\"no\">{result.Ticket.Code}</dt><dd>{Explain(result.Outcome)}</dd></div>"
        );
        return new(visit with { Path = backPath }, heading, $"""<dl class="facts">{rows}</dl>{RenderBackButton()}""")
        {
            Status = isComplete ? StatusCodes.Status200OK : StatusCodes.Status409Conflict,
        };
    }

    private static SafeHtml Describe(IssuedTicket ticket) =>
        $"<span><bdi>{ticket.Name.Full}</bdi> <small>{ticket.Code} <bdi>{ticket.TypeName}</bdi></small></span>";

    private static SafeHtml RenderChoice(IssuedTicket ticket) =>
        $"""
            <label class="check">
            <input type="checkbox" name="ticket" value="{ticket.PublicId}">{Describe(ticket)}</label>
            """;

    private string Explain(CancelTicketStatus outcome) =>
        outcome switch
        {
            CancelTicketStatus.Cancelled => Language.L("This ticket has been cancelled"),
            CancelTicketStatus.CheckedIn => Language.L("This ticket has already been used"),
            CancelTicketStatus.EventOver => Language.L("This event is over"),
            _ => Language.L("Contact the organiser to cancel this ticket"),
        };

    private EventPageLayout ShowForm(string heading, SafeHtml tickets, string button)
    {
        var consequence = Language.L(
            "A cancelled ticket stops working, and its place can go to another person. You cannot undo this."
        );
        SafeHtml form = $"""
            <form method="post" action="{visit.GetUrl(formPath)}">
            {tickets}
            <p>{consequence}</p>
            <button class="button button-danger">{button}</button>
            {RenderBackButton()}
            </form>
            """;
        return new(visit with { Path = formPath }, heading, form);
    }

    private SafeHtml RenderBackButton() =>
        $"""<a class="button button-quiet" href="{visit.GetUrl(backPath)}">{Language.L("Back")}</a>""";
}
