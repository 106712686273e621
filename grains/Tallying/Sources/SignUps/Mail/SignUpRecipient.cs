namespace Actors.Tallying.Sources;

/// <summary>The addressee of an email about a sign-up. It has no name, which a stranger may have typed.</summary>
/// <param name="SignUp">The sign-up with which the email is erased.</param>
/// <param name="Language">The code of the language in which the form was filled in.</param>
public sealed record SignUpRecipient(string Campaign, Guid SignUp, string Address, string Language);
