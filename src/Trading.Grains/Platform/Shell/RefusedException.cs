namespace Trading.Grains.Shell;

/// <summary>Ends a request handler with a refusal, which the API returns as a problem response. Rules return refusals instead.</summary>
public class RefusedException(Refusal refusal) : Exception(refusal.English)
{
    public Refusal Refusal => refusal;
}
