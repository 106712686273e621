namespace Actors;

/// <summary>Compares keys and signatures in a time that does not reveal where they differ.</summary>
public static class SecretText
{
    public static bool AreEqual(string left, string right) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(left), Encoding.UTF8.GetBytes(right));
}
