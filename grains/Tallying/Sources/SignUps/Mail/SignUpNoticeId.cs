namespace Actors.Tallying.Sources;

/// <summary>The ID of a <see cref="SignUpNotice"/> in the mail queue.</summary>
/// <param name="SignUp">The sign-up with which the email is erased.</param>
/// <param name="Form">The form of that sign-up, whose other sessions can outlast it.</param>
/// <param name="Number">See <see cref="SignUpNotice.Number"/>.</param>
internal sealed record SignUpNoticeId(string Campaign, Guid SignUp, Guid Form, SignUpNoticeKind Kind, long Number)
{
    /// <summary>Returns null for the ID of any other email.</summary>
    public static SignUpNoticeId? Parse(string mailId) =>
        mailId.Split(':') is ["sign-up", var campaign, var signUp, var kind, var number, .. var form]
            ? new(
                campaign,
                Guid.Parse(signUp),
                Guid.Parse(form.FirstOrDefault(signUp)),
                Enum.Parse<SignUpNoticeKind>(kind),
                long.Parse(number, CultureInfo.InvariantCulture)
            )
            : null;

    public override string ToString()
    {
        var id = $"{SignUpNotice.GetIdPrefix(Campaign, SignUp)}{Kind}:{Number}";
        return Form == SignUp ? id : $"{id}:{Form:N}";
    }
}
