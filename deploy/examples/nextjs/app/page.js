import { auth, signIn } from '../auth.js';

async function signInFor(form) {
  'use server';
  const organisation = form.get('organisation');
  await signIn('usher', { redirectTo: '/' }, organisation ? { organisation } : {});
}

export default async function Home() {
  const session = await auth();
  if (!session) {
    return <form action={signInFor}><button>Sign in</button></form>;
  }
  const { user, organisation, menu } = session;
  return (
    <main>
      <h1>Invoices of {organisation.display_name}</h1>
      <p>{user.name} may: {organisation.permissions.join(', ')}</p>
      <form action={signInFor}>
        {menu.filter(({ id }) => id !== organisation.id).map(({ id, display_name }) => (
          <button key={id} name="organisation" value={id}>Switch to {display_name}</button>
        ))}
      </form>
    </main>
  );
}
