namespace Actors.Api.Tallying.Sources;

/// <summary>Renders an event's page with its form, or with the reason why it has none.</summary>
/// <remarks>It shows no count of places, in which a caller could watch what happens to an address.</remarks>
internal sealed class EventFrontPage(EventVisit visit, SignUpPlaces places, bool canSendMail)
{
    private Language Language => visit.Language;

    private SignUpSettings Settings => visit.Event.Settings;

    private bool IsFull => places.Types.DefaultIfEmpty(places.Total).All(count => count.Free == 0);

    public EventPageLayout Show(SignUpInput input, int status, params IReadOnlyList<PublicFormError> errors)
    {
        var obstacle = FindObstacle();
        var formHeading = IsFull ? Language.L("Join the waiting list") : Language.L("Reserve your place");
        var content = obstacle is { Advice: var advice }
            ? $"<p>{advice}</p>"
            : RenderForm(input, new(errors, Language));
        SafeHtml lost = $"""<a href="{visit.GetUrl(visit.LostTicketPath)}">{Language.L("Lost your ticket?")}</a>""";
        return new(visit, obstacle?.Heading ?? formHeading, $"{content}{SafeHtml.When(canSendMail, lost)}")
        {
            IsFrontPage = true,
            Status = status,
        };
    }

    public EventPageLayout ShowSent(string email)
    {
        var help = Language.L(
            "No email after a few minutes? Check the address above, your spam folder and our earlier emails."
        );
        return new(
            visit,
            Language.L("Check your email"),
            $"""
            <p class="notice"><b>{email}</b></p>
            <p>{Language.L("One more step: open the link in our email now, and confirm your sign-up.")}</p>
            <p class="help">{help}</p>
            """
        );
    }

    private (string Heading, string Advice)? FindObstacle() =>
        places.Phase switch
        {
            SignUpPhase.EventOver => (
                Language.L("This event is over"),
                Settings.AllowsCertificates
                    ? Language.L("If you were checked in, open your ticket to get your certificate of attendance.")
                    : Language.L("Thank you for your interest. Look out for our next events.")
            ),
            SignUpPhase.NotYetOpen when Settings.OpensAt is { } opensAt => (
                Language.L("Sign-up is not open yet"),
                Language.L("Come back to this page on {time}.", visit.FormatTime(opensAt))
            ),
            SignUpPhase.Paused => (
                Language.L("Sign-up is paused"),
                Language.L("After a technical problem, the organiser is checking the places. Please try again later.")
            ),
            not SignUpPhase.Open => (
                Language.L("Sign-up is closed"),
                Language.L("If you would still like to come, contact the organiser.")
            ),
            _ when !canSendMail => (
                Language.L("Temporarily unavailable"),
                Language.L("We cannot send emails at the moment. Come back later, or contact the organiser.")
            ),
            _ when IsFull && !Settings.HasWaitingList => (
                Language.L("This event is full"),
                Language.L("Places can become free again, so come back later.")
            ),
            _ => null,
        };

    private SafeHtml RenderForm(SignUpInput input, PublicFormFields fields)
    {
        var full = Language.L("This event is full. If places become free, we offer them by email, in turn.");
        var closing = Settings.ClosesAt is { } closesAt
            ? Language.L("You can sign up until {time}.", visit.FormatTime(closesAt))
            : "";
        var privacy = Language.L(
            "The organiser uses your details for this event. Unless you confirm by email, they are deleted."
        );
        SafeHtml nameAttributes = $"""autocomplete="name" maxlength="{SignUpLimits.MaxNameLength}" required""";
        return $"""
            {SafeHtml.When(IsFull, $"<p class=\"notice\">{full}</p>")}
            <p class="help">{closing}</p>
            <form method="post" action="{visit.GetUrl(visit.EventPath)}">
            {fields.RenderFormError()}
            <input type="hidden" name="nonce" value="{input.Nonce.ToString()}">
            <input type="hidden" name="questions" value="{SignUpInput.HashQuestions(Settings)}">
            {fields.RenderInput("name", Language.L("Full name"), input.Name, nameAttributes)}
            {fields.RenderEmail(input.Email)}
            {RenderTypes(input.Type, fields)}
            {RenderPlaces(input.Places, fields)}
            {input.Answers.Select((answer, index) => RenderQuestion(index, answer, fields))}
            <button class="button button-primary">
            {(IsFull ? Language.L("Join the waiting list") : Language.L("Sign up"))}</button>
            <small>{privacy}
            <a href="{visit.GetUrl("/privacy")}" target="_blank">{Language.L("Privacy notice")}</a></small>
            </form>
            """;
    }

    private SafeHtml RenderTypes(string? chosen, PublicFormFields fields) =>
        SafeHtml.When(
            !places.Types.IsEmpty,
            $"""
            <fieldset class="entry"><legend>{Language.L("Ticket type")}</legend>{fields.RenderError("type")}
            {places.Types.Select(count => RenderType(count, count.Type == chosen || places.Types.Length == 1, fields))}
            </fieldset>
            """
        );

    private SafeHtml RenderType(PlaceCount count, bool isChosen, PublicFormFields fields)
    {
        var rules = visit.Context.Rules;
        var times = rules.FindType(count.Type)?.Windows is null
            ? ""
            : TicketTimes.For(rules, count.Type, start: null, end: null).Describe(Language);
        var full = Settings.HasWaitingList ? Language.L("Waiting list only") : Language.L("No places left");
        var selection = isChosen ? "checked" : "";
        var state = count.Free == 0 && !Settings.HasWaitingList ? "disabled" : selection;
        return $"""
            <label class="check">
            <input type="radio" name="type" value="{count.Type}" required {state}{fields.RenderState("type")}>
            <span>{visit.GetTypeName(count.Type)} <small>{times}</small> <small>{(count.Free == 0 ? full : "")}</small>
            </span></label>
            """;
    }

    private SafeHtml RenderPlaces(int chosen, PublicFormFields fields)
    {
        var most = SignUpInput.GetMaxPlaces(Settings, type: null);
        var options = Enumerable
            .Range(1, most)
            .Select(SafeHtml (number) => $"<option{(number == chosen ? " selected" : "")}>{number}</option>");
        return SafeHtml.When(
            most > 1 || fields.FindError("places") is not null,
            $"""
            <div class="entry"><label for="places">{Language.L("Number of places")}</label>
            {fields.RenderError("places")}
            <select class="field" id="places" name="places"{fields.RenderState("places")}>{options}</select></div>
            """
        );
    }

    private SafeHtml RenderQuestion(int index, string answer, PublicFormFields fields)
    {
        var question = Settings.Questions[index];
        var required = question.IsRequired ? " required" : "";
        return fields.RenderInput(
            SignUpInput.GetAnswerField(index),
            question.IsRequired ? question.Text : Language.L("{question} (optional)", question.Text),
            answer,
            $"""autocomplete="off" maxlength="{SignUpLimits.MaxAnswerLength}"{required}"""
        );
    }
}
