using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Builds a sign-up's part of a person's export. It omits the secret link and the companions.</summary>
internal static class SignUpDataExport
{
    public static LocalizableText Title { get; } = Translatable("Sign-up form");

    public static IReadOnlyList<PersonalDataSection> Create(SignUp signUp, string eventName, EventSession? session)
    {
        var isWaiting = signUp.State is SignUpState.Waiting or SignUpState.Offered;
        PersonalDataField[] fields =
        [
            new("campaign", Translatable("Event"), eventName),
            new("session", Translatable("Session"), session?.Start),
            new("time", Translatable("When"), signUp.CreatedAt),
            new("name", Translatable("Name"), signUp.Name),
            new("email", Translatable("Email"), signUp.Email),
            new("language", Translatable("Language"), signUp.Language),
            new("type", Translatable("Ticket type"), signUp.Type),
            new("places", Translatable("Places requested"), signUp.Places),
            new("confirmed", Translatable("Address confirmed"), signUp.State > SignUpState.Held),
            new("waiting", Translatable("Waiting for a place"), isWaiting),
            new("expiresAt", Translatable("Places kept until"), signUp.ExpiresAt),
        ];
        return
        [
            new("signUp", Title, [fields]),
            new("answers", Translatable("Answers in the sign-up form"), [.. signUp.Answers.Select(DescribeAnswer)]),
        ];
    }

    private static PersonalDataField[] DescribeAnswer(TextPair answer) => [new(answer.Key, Label: null, answer.Value)];
}
