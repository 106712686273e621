namespace Actors.Api.Tallying.Sources;

/// <summary>Lists which sign-up answers the desk and scanners get, and discloses earlier ones.</summary>
internal sealed class SignUpAnswerService(
    IGrainFactory grains,
    SignUpAnswerStore answers,
    SignUpPageStore signUpPages,
    AttendanceService attendees,
    CampaignActions actions
)
{
    /// <summary>Lists the details that can be shown or printed: the tickets' fields and the form's questions.</summary>
    public async Task<IReadOnlyList<string>> ListDetailKeysAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        var fields = await attendees.ListMetadataNamesAsync(caller, slug, cancellationToken);
        var questions = await ListQuestionsAsync(caller, slug, cancellationToken);
        string[] existing = [.. fields, HolderKeys.Company, HolderKeys.Email];
        return [.. fields.Union(questions.Select(GetKey).Where(ShownDetails.CanInclude))];

        string GetKey(string question) =>
            Array.Find(existing, key => ShownDetails.IsKeyOf(question, key)) ?? ShownDetails.GetQuestionKey(question);
    }

    public async Task<IReadOnlyList<string>> ListQuestionsAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var page = await signUpPages.FindEventAsync(slug, cancellationToken);
        return [.. (page?.Settings.Questions ?? []).Select(question => question.Text)];
    }

    /// <inheritdoc cref="SignUpAnswerStore.CountPrivateAsync"/>
    public async Task<Dictionary<string, int>> CountPrivateAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return await answers.CountPrivateAsync(slug, ShownDetails.ForAnswers(access.Campaign.Doors), cancellationToken);
    }

    /// <summary>Shows the answers to a shown question that were given before the form named their audience.</summary>
    public Task DiscloseAnswersAsync(Caller caller, string slug, string question) =>
        actions.RunAsync(
            caller,
            TallyAudit.DiscloseAnswers,
            slug,
            Needs.Admin | Needs.Exists | Needs.Open,
            about: $"{slug}: {question}",
            async access =>
            {
                if (!ShownDetails.ForAnswers(access.Campaign.Doors).IncludesQuestion(question))
                {
                    throw new ProblemException(
                        Problem.Invalid,
                        Translatable("The desk and scanners no longer show this detail. Reload the page.")
                    );
                }

                await grains.GetSignUpGrain(slug).DiscloseAnswersAsync(question);
                return question;
            }
        );
}
