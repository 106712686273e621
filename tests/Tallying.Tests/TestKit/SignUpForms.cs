namespace Actors.TestKit;

/// <summary>Creates completed sign-up forms. By default, each has its own address and caller.</summary>
public static class SignUpForms
{
    public static SubmitSignUp Create(int places = 1, string? email = null, string? caller = null, string? type = null)
    {
        var id = Guid.NewGuid();
        return new(id, "Ada Lovelace", email ?? $"{id:N}@example.org", type, places, [], caller ?? $"{id:N}");
    }
}
